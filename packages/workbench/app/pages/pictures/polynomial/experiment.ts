/** Calculates five shares with the functions of stage 11, and recovers the secret from two and from three of them. */
import type { Point, SecretSharing } from '@weekend/secret-sharing';

export interface Shares {
  points: readonly Point[];
  fromTwo: number;
  fromThree: number;
}

export const prime = 101;
export const coefficients = [42, 3, 4] as const;

export function recordShares(stage: SecretSharing): Shares {
  const points = [1, 2, 3, 4, 5].map((x) => ({ x, y: Number(stage.evaluateModulo(coefficients, x, prime)) }));
  const recover = (count: number): number => Number(stage.recoverModulo(points.slice(-count), prime));
  return { points, fromTwo: recover(2), fromThree: recover(3) };
}
