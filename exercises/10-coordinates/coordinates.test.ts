/** Two examples of tests for your own code. Change them and add more. */
import { initialCoordinates } from '@weekend/gossip';
import { NotWritten } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { coordinates } from './coordinates.ts';

console.info('Examples give no points. The graded tests are in graded.test.ts.');

example('two points on a map are 50 ms apart', () => {
  const { own } = initialCoordinates();
  const a = { ...own, vector: [0.03, 0, 0, 0, 0, 0, 0, 0] };
  const b = { ...own, vector: [0, 0.04, 0, 0, 0, 0, 0, 0] };

  expect(coordinates.distance(a, b)).toBeCloseTo(0.05, 3);
});

example('a member finds its distance to another one', () => {
  const other = { ...initialCoordinates().own, error: 0.1 };
  const state = initialCoordinates();

  for (let i = 0; i < 50; i++) coordinates.onRoundTrip(state, 'n2', other, 0.08, (options) => options[0] as never);

  expect(coordinates.distance(state.own, other)).toBeCloseTo(0.08, 2);
});

/** Runs an example. If it needs a function that is not written yet, the test is skipped and names this function. */
function example(name: string, body: () => void): void {
  test(name, ({ skip }) => {
    try {
      body();
    } catch (error) {
      if (!(error instanceof NotWritten)) throw error;
      console.warn(`Skipped, because a function is ${error.message}`);
      skip(error.message);
    }
  });
}
