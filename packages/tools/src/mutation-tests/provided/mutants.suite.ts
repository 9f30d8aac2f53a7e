/** Runs the quick tests of one file against some of its mutants, each until its first failure. `main.ts` starts it with Vitest. */
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { performance } from 'node:perf_hooks';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeEach, describe, test } from 'vitest';
import type { Edit } from '../edited-file.ts';
import { hasEndlessLoop, installMutants, resetLoopCounter } from './mutant-modules.ts';

export interface Batch {
  file: string;
  tests: readonly string[];
  edits: readonly Edit[];
  /** Receives an array that says for each edit whether it has survived. */
  resultFile: string;
}

const { file, tests, edits, resultFile }: Batch = JSON.parse(readFileSync(String(process.env.MUTANT_BATCH), 'utf8'));
// A mutant can write to any relative path. Git ignores the folder of the results.
process.chdir(dirname(resultFile));
const importMutant = installMutants(file, edits);
const hasSurvived = edits.map(() => true);

describe('without a mutant, to find the imports', async () => {
  for (const path of tests) await import(pathToFileURL(path).href);
});

for (const number of edits.keys())
  describe(`mutant ${number}`, () => {
    const kill = (): void => {
      hasSurvived[number] = false;
    };
    beforeEach(({ skip, onTestFailed }) => {
      if (!hasSurvived[number]) skip();
      resetLoopCounter();
      const start = performance.eventLoopUtilization();
      onTestFailed(({ task }) => {
        // A timeout counts only if the test has waited for something, and not if the machine was too busy.
        const isTimeout = task.result?.errors?.every(({ message }) => message.includes('timed out'));
        if (!isTimeout || hasEndlessLoop() || performance.eventLoopUtilization(start).idle > task.timeout / 2) kill();
      });
    });
    for (const path of tests)
      describe(path, async () => {
        resetLoopCounter();
        test('loads', () => {});
        await importMutant(path, number).catch(kill);
      });
  });

afterAll(() => writeFileSync(resultFile, JSON.stringify(hasSurvived)));
