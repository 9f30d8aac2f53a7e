/** Tests that our catalogues are complete in Japanese. The compiler allows a missing text, so that a teacher needs no Japanese. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { builtInStages, guidedStages } from '@weekend/grading/stages';
import { root } from '@weekend/system/paths';
import { expect, test } from 'vitest';

const catalogues = [
  ...builtInStages.map(({ folder }) => `grading/src/suites/${folder}/texts/*.ts`),
  ...guidedStages.map(({ name }) => `lessons/src/stages/${name}/*.ts`),
  'grading/src/texts/contract.*.ts',
  'grading/src/texts/steps.*.ts',
  'messages/src/*.ts',
  'messages/src/*/problems.ts',
  'workbench/app/messages/*.ts',
];

test.each(catalogues)('%s has each text in Japanese', { tags: ['house-rules'] }, async (pattern) => {
  const load = (language: string) => import(pathToFileURL(join(root, 'packages', pattern.replace('*', language))).href);
  const [english, japanese] = [await load('en'), await load('ja')];
  const missing = Object.keys(japanese).flatMap((name) =>
    findMissing(english[name] ?? english.en, japanese[name], name),
  );
  // The compiler translates its own messages.
  expect(missing.filter((path) => path !== 'problems.compiler-message')).toEqual([]);
});

test('the search finds a missing text at each depth, and accepts an empty one', () => {
  expect(findMissing({ a: 'A', b: { c: () => 'C', d: 'D' } }, { b: { d: '' } }, 'ja')).toEqual(['ja.a', 'ja.b.c']);
});

function findMissing(english: unknown, japanese: unknown, path: string): string[] {
  if (japanese === undefined) return [path];
  if (typeof english !== 'object' || english === null) return [];
  return Object.entries(english).flatMap(([key, text]) => findMissing(text, Object(japanese)[key], `${path}.${key}`));
}
