/** Tests that the generator's check refuses a file without a protocol, and never one that may have a protocol. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import { requireProtocolExport } from './protocol-export.ts';

const handlers = '{ start() {}, onMessage() {}, onTimer() {} }';

function check(text: string): Promise<void> {
  const file = join(temporaryFolder(), 'main.ts');
  writeFileSync(file, `${text};\nthrow new Error('The file has run');`);
  return requireProtocolExport(file);
}

test.for([
  `const own = ${handlers}`,
  'export const own = { start() {}, onMessage() {} }',
  'export function start() {}',
])('refuses %s', (text) => expect(check(text)).rejects.toThrow('main.ts exports no protocol'));

test.for([
  `export const wrongType: string = 1; export default ${handlers}`,
  `export const own: object = ${handlers}`,
  "export { own } from 'a-package-without-types'",
])('accepts %s', (text) => expect(check(text)).resolves.toBeUndefined());

test('accepts the stub of stage 99, but not that of stage 03', async () => {
  await requireProtocolExport(join(root, 'exercises/99-own-raft/own-raft.ts'));
  await expect(requireProtocolExport(join(root, 'exercises/03-election/election.ts'))).rejects.toThrow('no protocol');
});
