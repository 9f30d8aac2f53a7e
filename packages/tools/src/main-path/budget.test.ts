/** Tests that the main path stays small enough for a weekend, and that the tasks describe it correctly. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { slug } from '@weekend/book/slug';
import { furtherHandlers } from '@weekend/workshop/main-path';
import { root } from '@weekend/workshop/paths';
import { mainPathStages, type Stage } from '@weekend/workshop/stages';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { expect, test } from 'vitest';
import { solveMainPath, withoutComments } from './solve.ts';

test('a student adds at most 350 lines to the stubs', () => {
  const added = (stage: Stage): number =>
    countLines(solveMainPath(stage)) - countLines(workspacePaths.originalStub(stage));
  expect(mainPathStages.reduce((sum, stage) => sum + added(stage), 0)).toBeLessThanOrEqual(350);
});

test('a student reads at most 10,000 words: the introduction, the tasks, the linked sections and the stubs', () => {
  const tasks = mainPathStages.map(mainPartOfTask);
  const links = new Set(tasks.join().match(/(?<=\/book\/en\/)[^)]+/g));
  expect(links.size).toBeGreaterThanOrEqual(tasks.length);
  const texts = [...['00-introduction.md', ...links].map(readBook), ...tasks, ...mainPathStages.map(mainComments)];
  expect(countWords(texts.join('\n'))).toBeLessThanOrEqual(10_000);
});

const read = (...path: string[]): string => readFileSync(join(root, ...path), 'utf8');

/** Counts lines of code. An import is one line, however it is wrapped. */
const countLines = (code: string): number =>
  withoutComments(code)
    .replaceAll(/^import [^;]*;/gm, 'import')
    .split('\n')
    .filter((line) => line.trim() !== '' && !line.includes('notWritten(')).length;

/** Counts words, also in tables and code. Slides are comments, which a reader does not see. */
const countWords = (markdown: string): number =>
  markdown
    .replaceAll(/<!--.*?-->/gs, '')
    .split(/\s+/)
    .filter((word) => /\w/.test(word)).length;

const mainPartOfTask = ({ folder }: Stage): string =>
  read('exercises', folder, 'README.md')
    .split(/^(?=#+ )/m)
    .filter((section) => !/^#+ Going further/.test(section))
    .join('');

/** Returns the section that a link names, or the whole chapter. */
function readBook(link: string): string {
  const [file = '', anchor] = link.split('#');
  const chapter = read('docs/book/en', file);
  if (anchor === undefined) return chapter;
  const section = chapter.split(/^## /m).find((each) => slug(each.slice(0, each.indexOf('\n'))) === anchor);
  if (section === undefined) throw new Error(`Cannot count the words of ${link}: the section does not exist`);
  return section;
}

const mainComments = (stage: Stage): string =>
  [...workspacePaths.originalStub(stage).matchAll(/(\/\*\*.*?\*\/)\s*(\w+)/gs)]
    .flatMap(([, comment, name = '']) => (furtherHandlers(stage).includes(name) ? [] : [comment]))
    .join('\n');
