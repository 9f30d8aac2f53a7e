import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { writeFileAtomic } from '@weekend/system/files/atomic-file';
import { expect, test } from 'vitest';
import { submission } from '../../testing/submissions.ts';
import { isOwnPath, isRelatedPath } from './stage-paths.ts';

test('only imported files are helpers, also in a cycle and before a syntax error', () => {
  const main = submission("import './votes.ts';\nimport './missing.ts';\n// import './second-try.ts';\nif (");
  const pathOf = (name: string): string => join(dirname(main), name);
  const files = {
    'votes.ts': "import type { Vote } from './types.ts';",
    'types.ts': "import './votes.ts';",
    'second-try.ts': "import './votes.ts';",
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(pathOf(name), text);
  expect(Object.keys(files).filter((name) => isRelatedPath(pathOf(name), main))).toEqual(['votes.ts', 'types.ts']);
});

test('a subfolder stands for its stage only if it has an imported helper', () => {
  const main = submission("import './parts/votes.ts';");
  const folders = ['parts', 'drafts'].map((name) => join(dirname(main), name));
  for (const folder of folders) writeFileAtomic(join(folder, 'votes.ts'), '');
  expect(folders.map((folder) => isRelatedPath(folder, main))).toEqual([true, false]);
});

test('a deleted file still stands for its stage, so that `reset` can restore it', () => {
  const main = join(import.meta.dirname, 'deleted.ts');
  expect([main, `${main}.bak`].map((path) => isOwnPath(path, main))).toEqual([true, false]);
});
