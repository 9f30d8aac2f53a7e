/** Tests the suite with the reference, wrong solutions, and unusual but correct ones. */
import { solutionSuite } from '@weekend/grading/solution.suite';
import { snapshots as reference } from './snapshots.ts';

await solutionSuite({
  stage: 'snapshots',
  reference,
  folder: import.meta.dirname,
  seeds: { reference: 200, variants: 100 },
  growing: [
    [['take'], ['content']],
    [
      ['take', 'onWritten'],
      ['content', 'last-included', 'compaction'],
    ],
    [
      ['take', 'onWritten', 'onRestored'],
      ['content', 'last-included', 'compaction', 'restart'],
    ],
    [
      ['take', 'onWritten', 'onRestored', 'onInstallSnapshot'],
      ['content', 'last-included', 'compaction', 'restart', 'outdated-snapshot'],
    ],
  ],
  random: 'looks-at-its-log-once',
});
