/** A small course with three exercises, and a student's clone of its earlier release. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { courseRepository, type Repository, repository } from './repository.ts';

export const [first, second, third] = ['exercises/01/a.ts', 'exercises/02/b.ts', 'exercises/03/c.ts'];
export const oldStub = 'import { crc32 };\n\n\n\nnotWritten();\n';
export const newStub = oldStub.replace('crc32', 'checksum');
export const work = oldStub.replace('notWritten', 'crc32');
export const conflicting = work.replace('crc32', 'crc32, own');
export const framework = 'packages/raft/node.ts';

/** Returns a clone whose remote has a newer release. */
export function outdatedClone(): Repository & { remote: Repository } {
  const [remote, clone] = [courseRepository(temporaryFolder()), repository(temporaryFolder())];
  const stubs = (text: string) => ({ [first]: text, [second]: text, [third]: text });
  remote.commit({
    ...stubs(oldStub),
    [framework]: 'old',
    'packages/gone.ts': 'old',
  });
  clone.git('clone', remote.path, '.');
  rmSync(join(remote.path, 'packages/gone.ts'));
  remote.commit({ ...stubs(newStub), [framework]: 'new', 'packages/added.ts': 'new' });
  return { ...clone, remote };
}
