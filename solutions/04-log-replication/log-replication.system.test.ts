/** Tests the suite with the reference, the mutants, and unusual but correct solutions. */
import { solutionSuite } from '@weekend/grading/solution.suite';
import { logReplication as reference } from './log-replication.ts';

await solutionSuite({
  stage: 'log-replication',
  reference,
  folder: import.meta.dirname,
  seeds: { reference: 100, variants: 50 },
  growing: [
    [['onElected', 'onCommand'], ['leader-appends']],
    [
      ['onElected', 'onCommand', 'onAppendEntries'],
      [
        'leader-appends',
        'consistency-check',
        'appends-what-is-new',
        'follower-commits',
        'unordered-messages',
        'small-saves',
      ],
    ],
    [
      ['onElected', 'onCommand', 'onAppendEntries', 'sendEntries'],
      [
        'leader-appends',
        'consistency-check',
        'appends-what-is-new',
        'follower-commits',
        'unordered-messages',
        'small-saves',
        'sends-what-is-missing',
      ],
    ],
  ],
  random: 'applies-everything-again',
});
