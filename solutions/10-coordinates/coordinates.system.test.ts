/** Tests the suite with the reference, wrong solutions, and unusual but correct ones. */
import { solutionSuite } from '@weekend/grading/solution.suite';
import { coordinates as reference } from './coordinates.ts';

const force = ['distance', 'spring', 'random-direction', 'height'] as const;

await solutionSuite({
  stage: 'coordinates',
  reference,
  folder: import.meta.dirname,
  seeds: { reference: 200, variants: 50 },
  growing: [
    [['distance'], ['distance']],
    [['distance', 'applyForce'], [...force]],
  ],
  random: 'always-up',
});
