import { expect, test } from 'vitest';
import { blameLaterSteps } from './later-steps.ts';
import { isNotWritten } from './stage-errors.ts';
import { defaultRandomOptions, type MilestoneTest } from './suite.ts';

type Stage = Record<'first' | 'second' | 'third', () => string>;

/** Returns the failed milestones with their messages. Only the test of step 1 finds mistakes, in each function that is written. */
async function grade(wrong: readonly (keyof Stage)[], only?: string) {
  let runs = 0;
  const findWrong: MilestoneTest<Stage> = (stage) => {
    runs += 1;
    const found = (['third', 'second', 'first'] as const).find((name) => resultOf(stage[name]) === 'wrong');
    return found && { message: found, story: [] };
  };
  const passes = (): undefined => undefined;
  const tests = blameLaterSteps<Stage, 'one' | 'two' | 'three'>(
    { one: findWrong, two: passes, three: passes },
    { second: 'two', third: 'three' },
  );
  const handler = (name: keyof Stage) => () => (wrong.includes(name) ? 'wrong' : 'right');
  const stage = { first: handler('first'), second: handler('second'), third: handler('third') };
  const failed: Record<string, string> = {};
  for (const [id, run] of Object.entries(tests).filter(([id]) => (only ?? id) === id)) {
    const violation = await run(stage, defaultRandomOptions, { submission: '', preloads: [], failures: () => [] });
    if (violation) failed[id] = violation.message;
  }
  return { failed, runs };
}

function resultOf(handler: () => string): string | undefined {
  try {
    return handler();
  } catch (error) {
    if (isNotWritten(error)) return undefined;
    throw error;
  }
}

test('a whole grade of a correct file runs each test once', async () => {
  expect(await grade([])).toEqual({ failed: {}, runs: 1 });
});

test('a mistake in a later handler fails the step of that handler, also if only its milestone runs', async () => {
  expect((await grade(['second'])).failed).toEqual({ two: 'second' });
  expect((await grade(['third'])).failed).toEqual({ three: 'third' });
  expect((await grade(['second'], 'two')).failed).toEqual({ two: 'second' });
});

test('a milestone shows the mistake of its own handler, although a later one is wrong too', async () => {
  expect((await grade(['first', 'third'])).failed).toEqual({ one: 'first' });
});
