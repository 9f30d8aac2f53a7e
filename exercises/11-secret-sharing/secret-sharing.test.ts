/** Two examples of tests for your own code. Change them and add more. */
import { NotWritten } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { secretSharing } from './secret-sharing.ts';

console.info('Examples give no points. The graded tests are in graded.test.ts.');

example('three points of a polynomial give the secret 1234', () => {
  const points = [
    { x: 1, y: 1494 },
    { x: 2, y: 329 },
    { x: 3, y: 965 },
  ];

  expect(secretSharing.recoverModulo(points, 1613)).toBe(1234);
});

example('any three of five shares give the secret', () => {
  const secret = [...'test'].map((letter) => letter.charCodeAt(0));
  // Two random bytes for each byte of the secret.
  const random = [1, 2, 3, 4, 5, 6, 7, 8];

  const [first, , third, , fifth] = secretSharing.split(secret, 5, 3, random);
  if (!first || !third || !fifth) throw new Error('Expected five shares');

  expect(secretSharing.combine([fifth, first, third])).toEqual(secret);
});

/** Runs an example. If it needs a function that is not written yet, the test is skipped and names this function. */
function example(name: string, run: () => void): void {
  test(name, ({ skip }) => {
    try {
      run();
    } catch (error) {
      if (!(error instanceof NotWritten)) throw error;
      console.warn(`Skipped, because a function is ${error.message}`);
      skip(error.message);
    }
  });
}
