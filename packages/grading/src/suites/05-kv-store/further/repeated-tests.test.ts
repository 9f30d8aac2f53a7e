/** Tests which milestone fails for the failure of a repeated test. */
import { notWritten } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { runMilestone } from '../../../run-milestone.ts';
import { StageError } from '../../../stage-errors.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { addRepeatedTests } from './repeated-tests.ts';

/** The result of each test that does not pass. */
type Stage = Partial<Record<'small' | 'large' | 'own' | 'repeated', 'broken' | 'not-written'>>;

const testOf =
  (name: keyof Stage): MilestoneTest<Stage> =>
  (stage) => {
    try {
      return stage[name] === 'not-written' ? notWritten(name) : stage[name] && { message: name, story: [] };
    } catch (error) {
      throw new StageError(error);
    }
  };

const tests = addRepeatedTests(
  { small: testOf('small'), large: testOf('large'), further: testOf('own') },
  { further: testOf('repeated') },
  { small: 5, large: 10, further: 10 },
);

async function grade(id: keyof typeof tests, stage: Stage, excusesNothing = false): Promise<string> {
  const milestone = { id, title: '', points: 0, rule: '', hint: '', run: tests[id] };
  return (await runMilestone(milestone, stage, { seed: 1, seeds: 1, excusesNothing })).kind;
}

test.each<[Stage, string]>([
  [{}, 'passed'],
  [{ repeated: 'broken' }, 'broken'],
  [{ repeated: 'broken', large: 'broken' }, 'passed'],
  [{ repeated: 'broken', small: 'broken' }, 'broken'],
  [{ repeated: 'broken', large: 'not-written' }, 'broken'],
  [{ repeated: 'not-written', large: 'not-written' }, 'passed'],
  [{ repeated: 'not-written' }, 'not-written'],
  [{ own: 'broken', large: 'broken' }, 'broken'],
])('with %j, the further milestone is %s, alone and in a whole grade', async (stage, expected) => {
  expect(await grade('further', { ...stage })).toBe(expected);
  for (const id of ['small', 'large'] as const) await grade(id, stage);
  expect(await grade('further', stage)).toBe(expected);
});

test('the search for a cause gets no excuse', async () => {
  expect(await grade('further', { repeated: 'broken', large: 'broken' }, true)).toBe('broken');
});
