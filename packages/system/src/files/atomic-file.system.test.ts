/** Tests that parallel commands do not lose each other's data. */
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

const module = join(import.meta.dirname, 'atomic-file.ts');

test('four processes add lines to one file, and no line is lost', async () => {
  const folder = temporaryFolder();
  const file = join(folder, 'list.txt');
  writeFileSync(file, '');
  // Neither syncs nor truncates the file, because a busy disk would delay the process that holds the lock.
  const program = `
    import { writeFileSync } from 'node:fs';
    import { readTextIfExists, withLock } from ${JSON.stringify(module)};
    for (let i = 0; i < 250; i++)
      withLock(${JSON.stringify(folder)}, () =>
        writeFileSync(${JSON.stringify(file)}, readTextIfExists(${JSON.stringify(file)}) + 'line\\n', { flag: 'r+' }));`;
  const run = () => promisify(execFile)(process.execPath, ['--input-type=module', '-e', program]);
  await Promise.all([run(), run(), run(), run()]);
  expect(readFileSync(file, 'utf8')).toBe('line\n'.repeat(1000));
});

test('the old file stays if the disk accepts only a part of the new text', async () => {
  const folder = temporaryFolder();
  const file = join(folder, 'file');
  writeFileSync(file, 'old');
  const program = `require(${JSON.stringify(module)}).writeFileAtomic(${JSON.stringify(file)}, 'x'.repeat(9000))`;
  const limited = ['-c', 'ulimit -f 1; exec "$0" "$@"', process.execPath, '-e', program];
  await expect(promisify(execFile)('sh', limited)).rejects.toThrow('EFBIG');
  expect([readdirSync(folder), readFileSync(file, 'utf8')]).toEqual([['file'], 'old']);
});
