/** Tests which of a mentor's files reach the students. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { temporaryFolder } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { copyFolder } from './copy-folder.ts';

const shared = ['exercises/tsconfig.json', 'exercises/13-own/own.ts', 'exercises/owners/a.md', 'docs/own/task.md'];
const withheld = ['exercises/own/paxos.ts', 'exercises/own/lib/ballot.ts', 'docs/mentor/answers.md'];

test("leaves out the mentor's protocols and guide", () => {
  const source = temporaryFolder();
  const target = temporaryFolder();
  const files = [...shared, ...withheld];
  for (const file of files) {
    mkdirSync(dirname(join(source, file)), { recursive: true });
    writeFileSync(join(source, file), '');
  }
  for (const name of ['exercises', 'docs']) copyFolder(source, name, target);
  expect(files.filter((file) => existsSync(join(target, file)))).toEqual(shared);
});
