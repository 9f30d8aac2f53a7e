/** Tests the suite with the reference, wrong solutions, and unusual but correct ones. */
import { solutionSuite } from '@weekend/grading/solution.suite';
import { membership as reference } from './membership.ts';

await solutionSuite({
  stage: 'membership',
  reference,
  folder: import.meta.dirname,
  seeds: { reference: 200, variants: 100 },
  growing: [
    [['members'], ['current-members']],
    [
      ['members', 'onChangeMembers'],
      ['current-members', 'one-at-a-time', 'own-term-first'],
    ],
    [
      ['members', 'onChangeMembers', 'logReceivers', 'onLearnerProgress'],
      ['current-members', 'one-at-a-time', 'own-term-first', 'learners-first'],
    ],
    [
      ['members', 'onChangeMembers', 'logReceivers', 'onLearnerProgress', 'majorityIndex'],
      ['current-members', 'one-at-a-time', 'own-term-first', 'learners-first', 'majority-of-voters'],
    ],
  ],
  random: 'waits-for-a-log',
});
