/** Checks that the mentor's guide keeps the files with students' data, the kit and the slides outside the repository. */
import { expect, test } from 'vitest';
import { commandsIn, isPlaceholder, pages } from './documents.ts';

test.each(['en', 'ja'])('in %s, the commands name no file inside the repository', (language) => {
  const paths = pages
    .filter(({ path }) => path.startsWith(`docs/mentor/${language}/`))
    .flatMap(({ text }) => commandsIn(text))
    .filter(({ line }) => line.includes('weekend class'))
    .flatMap(({ line }) => line.match(/(?<= (grade|interview|gradescope|--(roster|course|out|csv|html)) )\S+/g) ?? []);
  expect(paths).toContain('../marks/submissions');
  expect(paths.filter((path) => !path.startsWith('../') && !isPlaceholder(path))).toEqual([]);
});

test('the kit and the slides are built outside the repository', () => {
  const folders = pages
    .flatMap(({ text }) => commandsIn(text))
    .flatMap(({ line }) => line.match(/(?<=(weekend kit|book slides) )[^\s-]\S*/)?.[0] ?? []);
  expect(new Set(folders.filter((folder) => !isPlaceholder(folder)))).toEqual(new Set(['../kit', '../slides']));
});
