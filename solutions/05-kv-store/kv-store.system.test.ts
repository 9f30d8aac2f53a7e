/** Tests the suite with the reference, the mutants, and unusual but correct solutions. */
import { solutionSuite } from '@weekend/grading/solution.suite';
import { kvStore as reference } from './kv-store.ts';

const machine = ['indexes', 'lists-and-deletes', 'compare-and-set'];
const writes = [
  ...machine,
  'answered-when-applied',
  'exactly-once',
  'same-state-machine',
  'stale-reads',
  'transactions',
];

await solutionSuite({
  stage: 'kv-store',
  reference,
  folder: import.meta.dirname,
  seeds: { reference: 200, variants: 50 },
  growing: [
    [['onRequest', 'apply'], writes],
    [
      ['onRequest', 'apply', 'onDeposed'],
      [...writes, 'leadership-lost'],
    ],
  ],
  random: 'forgets-sessions-that-rest',
});
