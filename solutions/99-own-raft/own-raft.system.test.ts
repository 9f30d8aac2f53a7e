/** Tests the suite of stage 99 with the reference, wrong solutions, and unusual but correct ones. */
import { solutionSuite } from '@weekend/grading/solution.suite';
import { ownRaft as reference } from './own-raft.ts';

await solutionSuite({
  stage: 'own-raft',
  reference,
  folder: import.meta.dirname,
  seeds: { reference: 300, variants: 100 },
  growing: [[['start', 'onMessage', 'onTimer'], []]],
  random: 'commits-an-old-term-by-counting',
});
