/** Tests the messages for problems that the code does not show: its encoding, and the folder for temporary files. */
// @module-tag isolated

import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { election, referenceText, submission } from '@weekend/workshop/testing/submissions';
import { expect, onTestFinished, test, vi } from 'vitest';
import { inEnglish } from '../isolation/problem-text.ts';
import { typeCheck } from './type-check.ts';

test.for([
  ['a string that ends with the byte of a backslash', 'console.log("\x95\\");', 'latin1', true],
  ['a full-width space', 'const a =\x81@1;', 'latin1', true],
  ['a full-width space at the start of a line', 'const a = 1;\n\x81@const b = 1;', 'latin1', true],
  ['an open string in UTF-8', 'console.log("表);', 'utf8', false],
  ['an open string in UTF-16', '\ufeffconsole.log("表);', 'utf16le', false],
] as const)('whether the syntax error names the encoding: %s', async ([, text, encoding, isNamed]) => {
  const file = submission('');
  writeFileSync(file, text, encoding);
  const compiled = await typeCheck(file, election.imports);
  const errors = compiled.kind === 'errors' ? compiled.errors.map(inEnglish) : [];
  expect(errors.map((each) => each.includes('UTF-8'))).toEqual([isNamed]);
});

test.for(['missing', 'election.ts/folder'])('the unusable TMPDIR %s is named', async (path) => {
  const file = submission(referenceText, 'election.ts');
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, join(dirname(file), path));
  await expect(typeCheck(file, election.imports)).rejects.toThrow(/Set the environment variable (TMPDIR|TEMP)/);
});
