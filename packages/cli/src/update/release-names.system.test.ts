/** Tests how the update of a starter names the old and the new release. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import { repository } from '../../testing/update/repository.ts';

const updater = pathToFileURL(join(root, 'packages/create/update.js')).href;
const next = { version: '1.1.0', gitHead: 'b'.repeat(40) };

test.for([
  [{ version: '1.0.0', gitHead: 'a'.repeat(40) }, '1.1.0. Before, it had 1.0.0.'],
  [{ version: '1.1.0', gitHead: 'a'.repeat(40) }, '1.1.0 (commit bbbbbbbb). Before, it had 1.1.0 (commit aaaaaaaa).'],
  [{ version: '1.1.0' }, '1.1.0 (commit bbbbbbbb).'],
  [next, '1.1.0 (commit bbbbbbbb).'],
] as const)('from %j', ([before, expected]) => {
  const starter = repository(temporaryFolder());
  starter.write({ 'packages/sealed/key.txt': 'key', 'package.json': JSON.stringify(before) });
  const release = `new Map([['package.json', Buffer.from('${JSON.stringify(next)}')]])`;
  const script = `(await import('${updater}')).update('.', ${release});`;
  expect(starter.run(process.execPath, '--input-type=module', '--eval', script)).toBe(
    `The folder now has release ${expected}`,
  );
  expect(JSON.parse(starter.read('package.json'))).toEqual(next);
});
