import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFileAtomic } from '@weekend/system/files/atomic-file';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import { removeDeadLinks } from './remove-dead-links.ts';

test('only a link to a missing file becomes text', () => {
  const folder = temporaryFolder();
  const page = join(folder, 'docs/API.md');
  const kept = '[page](API.md#keys) [section](#keys) [site](https://raft.github.io/)';
  writeFileAtomic(page, `${kept} [A test](../packages/a.test.ts#L1)`);
  removeDeadLinks(folder);
  expect(readFileSync(page, 'utf8')).toBe(`${kept} A test (\`packages/a.test.ts\` in the repository)`);
});
