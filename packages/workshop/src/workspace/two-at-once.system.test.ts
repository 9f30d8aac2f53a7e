/** Tests that parallel commands do not lose each other's data. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../testing/submissions.ts';

const module = join(import.meta.dirname, 'atomic-file.ts');

test('four processes add lines to one file, and no line is lost', async () => {
  const folder = temporaryFolder();
  const file = join(folder, 'list.txt');
  const program = `
    import { readTextIfExists, withLock, writeFileAtomic } from ${JSON.stringify(module)};
    for (let i = 0; i < 25; i++)
      withLock(${JSON.stringify(folder)}, () =>
        writeFileAtomic(${JSON.stringify(file)}, (readTextIfExists(${JSON.stringify(file)}) ?? '') + 'line\\n'));`;
  const run = () => promisify(execFile)(process.execPath, ['--input-type=module', '-e', program]);
  await Promise.all([run(), run(), run(), run()]);
  expect(readFileSync(file, 'utf8')).toBe('line\n'.repeat(100));
});
