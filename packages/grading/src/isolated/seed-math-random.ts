/** Makes the results of mutants that call `Math.random` repeatable. */
import { Random } from '@weekend/simulator';

export function seedMathRandom(): void {
  const random = new Random(1, 'Math.random');
  Math.random = () => random.below(2 ** 32) / 2 ** 32;
}
