import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { compareSurvivors, inPackages, providedFiles } from './files.ts';

test('the listed files and their tests exist', () => {
  const paths = Object.entries(providedFiles).flatMap(([file, { tests }]) => [file, ...tests]);
  expect(paths.filter((path) => !existsSync(inPackages(path)))).toEqual([]);
});

test('each survivor needs a reason, and each listed mutant must survive', () => {
  const harmless = { 'a reason': ['f · a', 'f · killed'] };
  expect(compareSurvivors(['f · a', 'f · a (2)'], { harmless })).toEqual({
    unexplained: ['f · a (2)'],
    stale: ['f · killed'],
  });
});
