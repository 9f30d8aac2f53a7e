import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '@weekend/system/files/atomic-file';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';

test.each([
  ['a clone', '.gitignore'],
  ['a starter or kit', 'packages/cli/src/student-folder/files/.gitignore'],
])('Git ignores shares, backups and the drafts of files in %s', (_, rules) => {
  const cwd = temporaryFolder();
  cpSync(join(root, rules), join(cwd, '.gitignore'));
  execFileSync('git', ['init', '--quiet'], { cwd });
  const secrets = ['shares/share-1.txt', 'exercises/other-folder/share-12.txt', 'keys.backup'];
  const meanwhile = (): number => secrets.push(...readdirSync(cwd).filter((name) => name.startsWith('.env')));
  replaceFile(join(cwd, '.env'), 'key', { meanwhile });
  expect(secrets).toHaveLength(4);
  const ignored = execFileSync('git', ['check-ignore', ...secrets, 'share-file.ts'], { cwd, encoding: 'utf8' });
  expect(ignored.trim().split('\n')).toEqual(secrets);
});
