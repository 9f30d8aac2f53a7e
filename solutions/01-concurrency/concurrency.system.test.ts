import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { failureTrace, maxTraceLines, type Outcome } from '@weekend/grading';
import { GradingThread } from '@weekend/grading/grading-thread';
import { listFolder } from '@weekend/grading/list-folder';
import { findMutants } from '@weekend/grading/mutants';
import { loadSuite } from '@weekend/grading/suites';
import { afterAll, describe, expect, test } from 'vitest';

/** The timeout in milliseconds. Correct submissions need a fraction of this time. */
const patience = 15_000;
const thread = new GradingThread();
afterAll(() => thread.end());

const suite = await loadSuite('concurrency');
const mutants = findMutants(import.meta.dirname);

test('the reference passes every milestone with every seed', async () => {
  for (const seed of [1, 2, 3]) expect(await failures('concurrency.ts', seed)).toEqual({});
});

test('an untouched stub is reported as not written by every milestone', async () => {
  const stub = '../../exercises/01-concurrency/concurrency.ts';
  for (const { id } of suite.milestones)
    expect(await grade(stub, id)).toEqual({
      kind: 'not-written',
      message: expect.stringMatching(/^not written yet: /),
      handler: expect.any(String),
    });
});

describe('mutants', () => {
  test('each milestone has at least one', () => {
    const claimed = [...new Set(mutants.map(({ milestone }) => milestone))];
    expect(claimed.sort()).toEqual(suite.milestones.map(({ id }) => id).sort());
  });

  const rows = mutants.map(({ name, milestone }) => [name, milestone] as const);

  // Tests every eighth mutant, because all milestones report failures in the same way.
  test.for(rows.filter((_, i) => i % 8 === 0 && !mutants[i]?.neverReturns))(
    '%s has a short trace in every milestone that finds it',
    async ([name, milestone]) => {
      for (const { id } of suite.milestones) hasShortStory(await grade(`mutants/${milestone}/${name}.ts`, id));
    },
  );

  test('equal seeds give equal traces', async () => {
    const tale = () => grade('mutants/mutex/lets-newcomers-slip-in.ts', 'mutex', 7);
    expect(await tale()).toEqual(await tale());
  });
});

describe('unusual but correct solutions', () => {
  for (const name of variants())
    test(`${name} passes every milestone`, async () => {
      expect(await failures(`variants/${name}.ts`, 1)).toEqual({});
    });
});

test('a solution that blocks the thread forever is stopped', { timeout: 2 * patience }, async () => {
  for (const { name, milestone } of mutants.filter(({ neverReturns }) => neverReturns))
    expect(await thread.run(requestOf(`mutants/${milestone}/${name}.ts`, milestone, 1), 2000)).toBe('timeout');
});

function hasShortStory(outcome: Outcome): void {
  expect(failureTrace(outcome).length).toBeLessThanOrEqual(maxTraceLines);
}

async function failures(file: string, seed: number): Promise<Record<string, Outcome>> {
  const failed: Record<string, Outcome> = {};
  for (const { id } of suite.milestones) {
    const outcome = await grade(file, id, seed);
    if (outcome.kind !== 'passed') failed[id] = outcome;
  }
  return failed;
}

const grade = (file: string, milestone: string, seed = 1): Promise<Outcome> =>
  thread.grade(requestOf(file, milestone, seed), patience);

const requestOf = (file: string, milestone: string, seed: number) => ({
  stage: 'concurrency' as const,
  submission: pathToFileURL(join(import.meta.dirname, file)).href,
  milestone,
  randomOptions: { seed },
});

function variants(): string[] {
  return listFolder(join(import.meta.dirname, 'variants'))
    .map((file) => file.replace('.ts', ''))
    .sort();
}
