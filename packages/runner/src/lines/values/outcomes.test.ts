import { expect, test } from 'vitest';
import { observeOutcomes } from './outcomes.ts';

/** Returns the paths that a call lists after it has removed the first of the `jobs` from its first argument. */
function listChangedPaths(argument: object, jobs: string[]): string[] | undefined {
  const { observer, outcomes } = observeOutcomes(new Set([0]), undefined);
  const onEnd = observer({ number: 0, name: 'f', lines: {}, printed: [] }, [argument]);
  jobs.shift();
  onEnd?.({ effects: [], timers: [] });
  return outcomes.get(0)?.changes.map(({ path }) => path);
}

test('a call lists the changes of a list in its state', () => {
  const jobs = ['a'];
  expect(listChangedPaths({ jobs }, jobs)).toEqual(['jobs[0]']);
});

test('a call lists no changes of a list that is its first argument', () => {
  const jobs = ['a'];
  expect(listChangedPaths(jobs, jobs)).toEqual([]);
});
