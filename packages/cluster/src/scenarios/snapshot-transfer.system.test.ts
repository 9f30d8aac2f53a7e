/** Tests that the leader's value is not taken for the value of a node that has lost its snapshot. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { readOwnValue } from './snapshot-transfer.ts';

test.for([
  [503, false],
  [200, { body: 'value' }],
] as const)('if /readyz returns %i, the read returns %j', async ([readiness, expected]) => {
  const node = createServer(({ url }, response) =>
    response.writeHead(url === '/readyz' ? readiness : 200).end('value'),
  );
  onTestFinished(() => void node.close());
  await once(node.listen(0, '127.0.0.1'), 'listening');
  expect(await readOwnValue((node.address() as AddressInfo).port, 'key')).toEqual(expected);
});
