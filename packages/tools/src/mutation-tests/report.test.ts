import { stripVTControlCharacters } from 'node:util';
import { describeThrown } from '@weekend/grading';
import type { ThreadOutcome } from '@weekend/grading/grading-thread';
import { expect, test } from 'vitest';
import type { KnownSolutions, MutantRun } from './known-solutions.ts';
import { formatKnownSolutions, rowsOf } from './report.ts';

const broken = (report: { seed?: number; states?: number }): ThreadOutcome => ({
  kind: 'broken',
  broken: { message: 'two lead', story: [], ...report },
});
const passed: ThreadOutcome = { kind: 'passed' };

const mutant = (name: string, ms: number, home: ThreadOutcome, elsewhere: ThreadOutcome = passed): MutantRun => ({
  name,
  milestone: 'one-vote-a-term',
  verdicts: [
    { milestone: 'one-vote-a-term', outcome: home, ms },
    { milestone: 'storms', outcome: elsewhere, ms: 1 },
  ],
});

const run: KnownSolutions = {
  stage: 'election',
  mutants: [
    mutant('votes-twice', 10, broken({})),
    mutant('forgets-its-vote', 20, broken({ seed: 7 }), broken({ seed: 1 })),
    mutant('votes-before-it-saves', 30, broken({ states: 40 })),
    mutant('throws-deep-down', 40, {
      kind: 'threw',
      ...describeThrown('threw', ''),
      frames: [],
      story: [],
      states: 900,
    }),
    mutant('never-comes-back', 50, { kind: 'ended', message: 'no answer' }),
  ],
  accused: [],
  variants: 3,
  stoppedSearches: [],
};

test('counts for each method how many mutants it finds, and how much it needs', () => {
  expect(rowsOf(run, ['one-vote-a-term'], false)).toEqual([
    {
      milestone: 'one-vote-a-term',
      claimed: 5,
      killed: 5,
      byScenario: 2,
      bySeeds: 1,
      byEveryOrder: 2,
      medianMs: 30,
      medianStates: 900,
    },
  ]);
});

test('omits the number of states if the explorer was not used', () => {
  const [row] = rowsOf({ ...run, mutants: run.mutants.slice(0, 2) }, ['one-vote-a-term'], true);
  expect(row).toMatchObject({ byScenario: 1, bySeeds: 1, byEveryOrder: 0, finds: 2, findsAlone: 1 });
  expect(row).not.toHaveProperty('medianStates');
});

test('the table has a column for each method and fits into 80 columns', () => {
  const rows = rowsOf(run, ['one-vote-a-term', 'answered-when-applied'], true);
  const [head, ...table] = stripVTControlCharacters(formatKnownSolutions(run, rows, 1234)).split('\n');
  expect(head).toBe('election: 5 of 5 mutants die, none of 3 right ones fail (1.2 s)');
  expect(table.slice(0, 2)).toEqual([
    '  milestone              dead  scenes  seeds  orders  states  ms  finds  alone',
    '  one-vote-a-term         5/5       2      1       2     900  30      5      4',
  ]);
  expect(Math.max(...table.slice(0, 3).map((line) => line.length))).toBeLessThanOrEqual(80);
});

test('names a search that stopped at its budget', () => {
  const stoppedSearches = [{ milestone: 'storms', states: 1500, runs: 1000 }];
  expect(formatKnownSolutions({ ...run, stoppedSearches }, [], 0)).toContain(
    'storms: a search stopped at its budget of 1500 states, and 1000 random runs followed',
  );
});
