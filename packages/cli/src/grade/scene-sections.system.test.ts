import { checkpointFile, findStage } from '@weekend/workshop/stages';
import { weekend } from '@weekend/workshop/testing/weekend';
import { expect, test } from 'vitest';

test('a grade shows what the finished step achieved, and what the file cannot do yet', async () => {
  const file = checkpointFile(findStage('concurrency', 'test'), 1);
  const { stdout } = await weekend('grade', 'concurrency', '--submission', file);
  expect(stdout).toMatch(/✔ Your file now: Three tasks.*allAtOnce +A +█+ +0–400 ms.*Your file so far: Two callers/s);
});
