import { defaultRandomOptions, runMilestone } from '@weekend/grading/milestones';
import { Turn } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { maxEffects, maxObjects } from './sandbox-limits.ts';
import { warnAboutLimits } from './warn-about-limits.ts';

type Handler = (state: Record<string, unknown>, world: Turn<never>) => unknown;

/** Returns the outcome of a milestone that only calls the handler. */
function outcomeOf(handler: Handler) {
  const run = () => void (warnAboutLimits({ handler }).handler as Handler)({}, new Turn(0, () => 0));
  return runMilestone({ id: 'one', run } as never, {}, defaultRandomOptions);
}

test.for<[string, Handler, string]>([
  ['a cycle in the state', (state) => Object.assign(state, { relay: { state } }), 'arguments[0].relay.state'],
  ['too many objects', () => Array.from({ length: maxObjects + 1 }, () => []), ''],
  ['a huge array', () => new Array(1e8), ''],
  ['too many effects', (_, world) => Array.from({ length: maxEffects + 1 }, () => world.clearTimer('' as never)), ''],
])('%s gives a warning, and the milestone passes', async ([, handler, path]) => {
  const notes = [{ id: 'sandbox-limit', values: { handler: 'handler', path } }];
  expect(await outcomeOf(handler)).toEqual({ kind: 'passed', notes });
});

test('an object in two places is no cycle', async () => {
  expect(await outcomeOf((state) => [state, state])).toEqual({ kind: 'passed' });
});
