/** Tests the suite of stage 12 with the reference, the mutants and the variants. */
import { solutionSuite } from '@weekend/grading/solution.suite';
import { scheduling as reference } from './scheduling.ts';

await solutionSuite({
  stage: 'scheduling',
  reference,
  folder: import.meta.dirname,
  seeds: { reference: 200, variants: 50 },
  growing: [
    [
      ['fits', 'score'],
      ['bin-packing', 'affinity'],
    ],
    [['select'], ['few-candidates']],
    [['schedule', 'finish'], ['one-pass']],
    [['commit'], ['optimistic-commit']],
    [['preempt'], ['preemption']],
    [['probe', 'place'], ['batch-sampling']],
    [['nextTask'], ['late-binding']],
  ],
  random: 'gives-up-if-one-victim-is-not-enough',
});
