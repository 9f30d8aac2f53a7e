/** Tests that a reason appears only together with its code, so that no file reveals the rule of a later step. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { checkpointFiles, guidedStages } from '@weekend/workshop/stages';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { describe, expect, test } from 'vitest';
import { deriveCheckpoints } from './checkpoints.ts';
import { deriveStub } from './derive.ts';
import { modelFile } from './stubs.ts';

/** Returns each comment line, followed by the first line of code below it. */
function listComments(text: string): string[] {
  const lines = text.split('\n').map((line) => line.trim());
  const isComment = (line: string): boolean => line.startsWith('//');
  return lines.flatMap((line, i) =>
    isComment(line) ? `${line} ${lines.slice(i).find((each) => !isComment(each))}` : [],
  );
}

describe.each(guidedStages)('$name', (stage) => {
  const reasons = listComments(readFileSync(modelFile(stage), 'utf8'))
    .filter((comment) => comment.startsWith('// why: '))
    .map((comment) => comment.replace('why: ', ''));
  const checkpoints = checkpointFiles(stage).map((file) => readFileSync(file, 'utf8'));

  test('each comment of a checkpoint is a reason, and stands above its own code', () => {
    for (const text of checkpoints) expect(reasons).toEqual(expect.arrayContaining(listComments(text)));
  });

  test('the last checkpoint has all reasons', () => {
    expect(reasons).not.toEqual([]);
    expect(listComments(checkpoints.at(-1) ?? '')).toEqual(reasons);
  });

  test('the stub has no reason', () => {
    const stub = workspacePaths.originalStub(stage);
    for (const [, reason] of readFileSync(modelFile(stage), 'utf8').matchAll(/\/\/ why: (.*)/g))
      expect(stub).not.toContain(reason);
  });
});

test('a header names a file with further steps only if that file exists', () => {
  const named = guidedStages.flatMap(checkpointFiles).flatMap((file) => {
    const path = /are solved in (\S+?\.ts)/.exec(readFileSync(file, 'utf8'))?.[1];
    return path ? join(dirname(file), path) : [];
  });
  expect(named).toContainEqual(expect.stringContaining('pre-vote.ts'));
  expect(named.filter((file) => !existsSync(file))).toEqual([]);
});

const model = `/** Title. */
export const stage = {
  // step 0
  // why: skeleton
  first() {
    // stub: write the first function
    // A comment without the mark.
    // why: given
    given();
    // why: temporary
    // step 1 only: temporary();
    // why: above
    // step 2
    above();
    // step 2
    // why: below
    helper();
    // why: kept
    kept();
  },

  // why: second
  // step 2
  /** The second function. */
  second() {
    // stub: write the second function
  },

  // why: further
  further() {
    // stub: write the further function
  },
};

// why: helper
/** Helps. */
function helper() {}
`;

test('a reason is removed together with its code, above or below a step comment', () => {
  const words = deriveCheckpoints(model, model).map((text) => text.match(/(?<=\/\/ ).*/g)?.join(' '));
  expect(words).toEqual(['skeleton given temporary kept', 'skeleton given above below kept second helper']);
});

test('a stub keeps the plain comments of its skeleton, but no reason', () => {
  expect(deriveStub(model, 'stage.ts').match(/\/\/.*/g)).toEqual(['// A comment without the mark.']);
});
