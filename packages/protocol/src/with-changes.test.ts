import { expect, test } from 'vitest';
import type { Shape } from './contract.ts';
import { Turn } from './turn.ts';
import { withChanges } from './with-changes.ts';

test('only the given members are replaced, and the others reach a world that uses `this`', () => {
  const turn = new Turn<Shape>(7, () => 1);
  const { now, save, send, setTimer, clearTimer, choose } = withChanges(turn, { send: () => {} });
  save({ term: 1 });
  send('n2', { kind: 'ping' });
  setTimer('a', 1, 2);
  clearTimer('b');
  expect([now, choose(['x', 'y'])]).toEqual([7, 'y']);
  expect(turn).toMatchObject({
    saves: [{ term: 1 }],
    sends: [],
    timers: [{ timer: 'a', range: { min: 1, max: 2 } }, { timer: 'b' }],
  });
  expect(withChanges(turn, { now: 0 }).now).toBe(0);
});
