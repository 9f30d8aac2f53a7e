/** Tests which files count as other people's code. */
// @module-tag isolated

import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { copyForImports } from '../../testing/repository-copy.ts';
import { submission } from '../../testing/submissions.ts';

test('only the files in `exercises` and `solutions` are trusted, except for copies and links to other files', async () => {
  const folder = copyForImports();
  const { isForeignCode } = await import(
    pathToFileURL(join(folder, 'packages/workshop/src/hand-in/foreign-code.ts')).href
  );
  const expected = {
    'exercises/03-election/election.ts': false,
    'exercises/ada/election.ts': false,
    'solutions/03-election/checkpoints/step-6.ts': false,
    'exercises-of-ada/election.ts': true,
    'exercises/.hand-ins/0123/03-election/election.ts': true,
    '.weekend/hand-ins/0123/03-election/election.ts': true,
    'exercises/link/election.ts': true,
  };
  symlinkSync(dirname(submission('')), join(folder, 'exercises/link'), 'junction');
  for (const [path, isForeign] of Object.entries(expected)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), '');
    expect(isForeignCode(join(folder, path)), path).toBe(isForeign);
  }
});
