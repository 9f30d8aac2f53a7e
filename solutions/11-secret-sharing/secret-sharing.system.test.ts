/** Tests the suite with the reference, wrong solutions, and unusual but correct ones. */
import { solutionSuite } from '@weekend/grading/solution.suite';
import { secretSharing as reference } from './secret-sharing.ts';

await solutionSuite({
  stage: 'secret-sharing',
  reference,
  folder: import.meta.dirname,
  seeds: { reference: 300, variants: 100 },
  growing: [
    [['evaluateModulo', 'recoverModulo'], ['prime-field']],
    [['multiply', 'divide'], ['bytes']],
    [
      ['evaluate', 'interpolate'],
      ['polynomials', 'slip39'],
    ],
    [
      ['split', 'combine'],
      ['split-and-combine', 'limits', 'perfect-secrecy'],
    ],
    [['refresh'], ['refresh']],
  ],
  random: 'at-most-three-points',
});
