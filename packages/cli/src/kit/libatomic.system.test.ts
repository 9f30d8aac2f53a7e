/** Tests a kit and an autograder on a Linux without libatomic, where Node.js does not start. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import { autograderFiles } from './gradescope.ts';

/** Creates a kit whose Node.js starts only if `apt-get` has installed the library. */
function createComputer() {
  const folder = temporaryFolder();
  const kit = join(folder, 'raft-weekend');
  const writeScript = (file: string, text: string) =>
    writeFileSync(join(folder, file), `#!/bin/sh\n${text}`, { mode: 0o755 });
  for (const name of ['bin', 'raft-weekend/kit/linux-x64', 'raft-weekend/node_modules'])
    mkdirSync(join(folder, name), { recursive: true });
  cpSync(join(import.meta.dirname, 'files/weekend'), join(kit, 'weekend'));
  execFileSync('chmod', ['+x', join(kit, 'weekend')]);
  writeScript('bin/uname', '[ "$1" = -s ] && echo Linux || echo x86_64');
  writeScript('bin/apt-get', `echo "apt-get $*"; [ "$1" = update ] || touch "${folder}/$3"`);
  writeScript(
    'raft-weekend/kit/linux-x64/node',
    `[ -e "${folder}/libatomic1" ] && exit; echo 'error while loading shared libraries: libatomic.so.1' >&2; exit 127`,
  );
  const env = { PATH: `${folder}/bin:${process.env.PATH}` };
  const run = (file: string) => spawnSync('sh', [file], { env, encoding: 'utf8' });
  return { folder, kit, run };
}

test('a kit names the package, and starts after its installation', () => {
  const { folder, kit, run } = createComputer();
  expect(run(join(kit, 'weekend'))).toMatchObject({ status: 2, stderr: expect.stringContaining('package libatomic1') });
  writeFileSync(join(folder, 'libatomic1'), '');
  expect(run(join(kit, 'weekend'))).toMatchObject({ status: 0, stderr: '' });
});

test('an autograder installs the package only if it is missing', () => {
  const { folder, run } = createComputer();
  execFileSync('tar', ['-czf', 'kit.tgz', 'raft-weekend'], { cwd: folder });
  const setUp = () => {
    const source = temporaryFolder();
    for (const { name, data } of autograderFiles(join(folder, 'kit.tgz'), ['election']))
      writeFileSync(join(source, name), data);
    return run(join(source, 'setup.sh'));
  };
  expect(setUp()).toMatchObject({ status: 0, stdout: 'apt-get update\napt-get install -y libatomic1\n' });
  expect(setUp()).toMatchObject({ status: 0, stdout: '' });
});
