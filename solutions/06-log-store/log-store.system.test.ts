/**
 * Tests the suite of stage 06 with correct and wrong solutions. Uses a separate thread, because some mutants cause
 * unhandled rejections.
 */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { failureTrace, maxTraceLines, type Outcome } from '@weekend/grading';
import { GradingThread } from '@weekend/grading/grading-thread';
import { listFolder } from '@weekend/grading/list-folder';
import { findMutants } from '@weekend/grading/mutants';
import { loadSuite } from '@weekend/grading/suites';
import { afterAll, describe, expect, test } from 'vitest';

const thread = new GradingThread();
afterAll(() => thread.end());

const suite = await loadSuite('log-store');
const mutants = findMutants(import.meta.dirname);

const stub = join(import.meta.dirname, '../../exercises/06-log-store/log-store.ts');

test('the reference passes every milestone', async () => {
  expect(await failures(here('log-store.ts'), 1_000)).toEqual({});
});

test('an untouched stub is reported as not written by every milestone', async () => {
  for (const outcome of Object.values(await gradeAll(stub)))
    expect(outcome).toEqual({
      kind: 'not-written',
      message: expect.stringMatching(/^not written yet: open – /),
      handler: 'open',
    });
});

describe('mutants', () => {
  test('each milestone has at least one', () => {
    const claimed = [...new Set(mutants.map(({ milestone }) => milestone))];
    expect(claimed.sort()).toEqual(suite.milestones.map(({ id }) => id).sort());
  });

  // This mutant reads the whole store for each save, so it is too slow for the 10,000 saves of `large-log`.
  const quick = mutants.filter(({ name }) => name !== 'takes-its-number-late');

  // Tests every fourth mutant, because all milestones report failures in the same way.
  test.for(quick.filter((_, i) => i % 4 === 0))(
    '$name has a short trace in every milestone that finds it',
    async ({ file }) => {
      for (const outcome of Object.values(await gradeAll(file, 10))) hasShortStory(outcome);
    },
  );

  test('equal seeds give equal traces', async () => {
    const mutant = here('mutants/save-order/takes-its-number-late.ts');
    expect(await gradeOne('save-order', mutant)).toEqual(await gradeOne('save-order', mutant));
  });
});

describe('unusual but correct solutions', () => {
  for (const name of variants())
    test(`${name} passes every milestone`, async () => {
      expect(await failures(here(`variants/${name}.ts`), 100)).toEqual({});
    });
});

function hasShortStory(outcome: Outcome): void {
  expect(failureTrace(outcome).length).toBeLessThanOrEqual(maxTraceLines);
}

const here = (path: string): string => join(import.meta.dirname, path);

function variants(): string[] {
  return listFolder(here('variants'))
    .map((file) => file.replace('.ts', ''))
    .sort();
}

async function failures(file: string, seeds: number): Promise<Record<string, Outcome>> {
  const outcomes = Object.entries(await gradeAll(file, seeds));
  return Object.fromEntries(outcomes.filter(([, { kind }]) => kind !== 'passed'));
}

async function gradeAll(file: string, seeds?: number): Promise<Record<string, Outcome>> {
  const outcomes: Record<string, Outcome> = {};
  for (const { id } of suite.milestones) outcomes[id] = await gradeOne(id, file, seeds);
  return outcomes;
}

function gradeOne(milestone: string, file: string, seeds = 100): Promise<Outcome> {
  const submission = pathToFileURL(file).href;
  return thread.grade({ stage: 'log-store', submission, milestone, randomOptions: { seeds } }, 15_000);
}
