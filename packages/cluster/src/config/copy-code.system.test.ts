/** Tests which imports a copy of other people's code can have. */
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { findStage } from '@weekend/workshop/stages';
import { expect, test } from 'vitest';
import { copyForImage, copyIfForeign } from './copy-code.ts';

const election = findStage('election');

/** Returns the main file of a folder in which `rules.ts` has this text. `shared.ts` is outside, and `link.ts` leads to it. */
function writeHandIn(rules: string): string {
  const parent = temporaryFolder();
  const at = (path: string): string => join(parent, 'ada', path);
  mkdirSync(at(''));
  writeFileSync(at('../shared.ts'), '');
  symlinkSync(at('../shared.ts'), at('link.ts'));
  writeFileSync(at('unused.ts'), "import '../shared.ts';");
  writeFileSync(at('rules.ts'), rules);
  writeFileSync(at('election.ts'), "import './rules.ts';");
  return at('election.ts');
}

test.each([
  ["import '../shared.ts';", '../shared.ts'],
  ["export * from '../shared.ts';", '../shared.ts'],
  ["const load = () => import('../shared.ts');", '../shared.ts'],
  ["import './link.ts';", './link.ts'],
  ["import '/ada/shared.ts';", '/ada/shared.ts'],
  ["import 'file:///ada/shared.ts';", 'file:///ada/shared.ts'],
])('refuses %s', (rules, specifier) => {
  const file = writeHandIn(rules);
  expect(() => copyIfForeign(election, file)).toThrow(`imports "${specifier}"`);
  expect(() => copyForImage({ election: file })).toThrow(`imports "${specifier}"`);
});

test.each([
  "import type { Vote } from '../shared.ts';",
  "const text = '../shared.ts'; // import '../shared.ts';",
  "import '@weekend/raft'; import 'node:fs';",
  "import './election.ts';",
  "import './missing.ts';",
])('copies %s', (rules) => {
  const copy = copyIfForeign(election, writeHandIn(rules));
  expect(readdirSync(dirname(copy)).sort()).toEqual(['election.ts', 'origin.txt', 'rules.ts']);
  expect(copyIfForeign(election, copy)).toBe(copy);
});

test('a file keeps its name, so it can import the stage’s file, and a module can import it', () => {
  const file = join(dirname(writeHandIn("import './loud.ts';")), 'loud.ts');
  writeFileSync(file, "import './election.ts';");
  const copy = copyIfForeign(election, file);
  expect(readdirSync(dirname(copy)).sort()).toEqual(['election.ts', 'loud.ts', 'origin.txt', 'rules.ts']);
  expect(readFileSync(copy, 'utf8')).toBe("import './election.ts';");
});
