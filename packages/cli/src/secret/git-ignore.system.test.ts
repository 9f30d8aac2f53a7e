import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';

test.each([
  ['a clone', '.gitignore'],
  ['a starter or kit', 'packages/cli/src/student-folder/files/.gitignore'],
])('Git ignores shares and backups in %s', (_, rules) => {
  const cwd = temporaryFolder();
  cpSync(join(root, rules), join(cwd, '.gitignore'));
  execFileSync('git', ['init', '--quiet'], { cwd });
  const secrets = ['shares/share-1.txt', 'exercises/other-folder/share-12.txt', 'keys.backup'];
  const ignored = execFileSync('git', ['check-ignore', ...secrets, 'share-file.ts'], { cwd, encoding: 'utf8' });
  expect(ignored.trim().split('\n')).toEqual(secrets);
});
