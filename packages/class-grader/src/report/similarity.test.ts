/** Tests that following a task does not look like copying, and that copies are still found. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { builtInStages, checkpointFiles, findStage, referenceFile, type Stage } from '@weekend/workshop/stages';
import { readTask } from '@weekend/workshop/task';
import { election, submission } from '@weekend/workshop/testing/submissions';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { expect, test } from 'vitest';
import { findSimilarCode } from './similarity.ts';

const read = (...path: string[]) => readFileSync(join(...path), 'utf8');
const written = (name: string) => read(import.meta.dirname, `../../testing/main-path-files/${name}.txt`);
const disguise = (text: string) =>
  text.replaceAll(/\b(state|message|peer|world)\b/g, 'my_$1').replaceAll(/^ +|;$/gm, '');
const compare = (stage: Stage, ...texts: string[]) =>
  findSimilarCode(texts.map((text, i) => ({ student: `s${i}`, stage, file: submission(text) })));
const nothing = { similar: [], likeReference: [] };

test('two students who follow the task are not listed', () => {
  expect(compare(election, written('election-a'), written('election-b'))).toEqual(nothing);
  const stage = findStage('concurrency', 'test');
  const dictated = read(checkpointFiles(stage).at(-1) ?? '');
  expect(compare(stage, dictated, dictated)).toEqual(nothing);
});

test('where the task dictates most of the code, only a copy is listed', () => {
  const [stage, own] = [findStage('kv-store', 'test'), written('kv-store-a')];
  const other = own.replace('latest && id.seq <= latest.seq', 'latest) if (latest.seq >= id.seq');
  expect(compare(stage, own, other)).toEqual(nothing);
  expect(compare(stage, own, disguise(own)).similar).toMatchObject([{ similarity: 1 }]);
});

test.each(['election', 'kv-store'])(
  '%s: identical files are listed, unless they are the stub or a checkpoint',
  (name) => {
    const stage = findStage(name, 'test');
    const given = [
      workspacePaths.originalStub(stage),
      ...checkpointFiles(stage)
        .slice(0, 1)
        .map((file) => read(file)),
    ];
    for (const text of given) {
      const [crlf, own] = [text.replaceAll('\n', '\r\n'), `${text}// mine\n`];
      expect(compare(stage, text, crlf, crlf, own, own).similar).toMatchObject([
        { students: ['s3', 's4'], similarity: 1 },
      ]);
    }
  },
);

test('a copy of the election with an added helper is listed', () => {
  const own = written('election-a');
  const [pair] = compare(election, own, `${own}\nconst half = (count) => Math.floor(count / 2) + 1;`).similar;
  expect(pair?.similarity).toBeLessThan(0.95);
});

test('the samples of a task do not count', () => {
  const stage = findStage('kv-store', 'test');
  const samples = readTask(stage).steps.flatMap(({ markdown }) => markdown.match(/(?<=```ts\n)[^`]*(?=```)/g) ?? []);
  const own = written('election-a');
  const sizeOf = (text: string) => compare(stage, text, text).similar[0]?.sizes[0] ?? Number.NaN;
  expect(samples.length).toBeGreaterThan(5);
  // Only the sequences that cross the start of a sample are new.
  for (const sample of samples) expect(sizeOf(`${own}\n${sample}`) - sizeOf(own), sample).toBeLessThan(8);
});

test.each(['election', 'log-replication'])('%s: a copy with other names and another layout is listed', (name) => {
  const stage = findStage(name, 'test');
  const [own, mainPath] = [written(`${name}-a`), read(dirname(referenceFile(stage)), 'main-path.ts')];
  expect(compare(stage, own, disguise(own), mainPath, disguise(mainPath))).toMatchObject({
    similar: [{ students: ['s0', 's1'], similarity: 1 }],
    likeReference: [{ student: 's2' }, { student: 's3' }],
  });
});

test.each(builtInStages)('$name: a copy of the reference is listed', (stage) => {
  expect(compare(stage, read(referenceFile(stage))).likeReference).toMatchObject([{ similarity: 1 }]);
});
