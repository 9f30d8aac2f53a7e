/** Tests the suite with the reference, the mutants, and unusual but correct solutions. */
import { solutionSuite } from '@weekend/grading/solution.suite';
import { consistency as reference } from './consistency.ts';

await solutionSuite({
  stage: 'consistency',
  reference,
  folder: import.meta.dirname,
  seeds: { reference: 200, variants: 50 },
  growing: [
    [['newest', 'onEventualGet', 'onEventualPut'], ['newest-version']],
    [
      ['newest', 'onEventualGet', 'onEventualPut', 'onGossipTimer', 'onGossip'],
      ['newest-version', 'gossip-converges'],
    ],
    [['compareClocks', 'mergeClocks'], ['vector-clocks']],
    [
      ['newest', 'onCausalGet', 'onCausalPut', 'onUpdate'],
      ['causal-delivery', 'session-guarantees'],
    ],
    [
      ['onSequentialGet', 'onSequentialPut', 'onForward', 'onOrdered'],
      ['one-order', 'local-reads'],
    ],
    [['onPrimaryGet', 'onPrimaryPut', 'onReplicate', 'onReplicated', 'onView'], ['through-the-primary']],
    [['strongestModel'], ['strongest-model']],
    [['isLinearizable'], ['is-linearizable']],
  ],
  random: 'reads-do-not-wait',
});
