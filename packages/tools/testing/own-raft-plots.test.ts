/** A plot that ends early misses its situation, so each one must reach its end with most seeds, in each design. */

import { simulate } from '@weekend/simulator';
import { describe, expect, test } from 'vitest';
import { ownRaft as reference } from '../../../solutions/99-own-raft/own-raft.ts';
import { ownRaft as snapshots } from '../../../solutions/99-own-raft/variants/compacts-its-log.ts';
import { ownRaft as slow } from '../../../solutions/99-own-raft/variants/forwards-at-the-limits.ts';
import { ownRaft as ticks } from '../../../solutions/99-own-raft/variants/one-entry-per-message.ts';
import { ownRaft as preVote } from '../../../solutions/99-own-raft/variants/pre-vote-and-read-index.ts';
import { Driver, PlotEnded } from '../../grading/src/suites/99-own-raft/driver.ts';
import { playLateCandidate } from '../../grading/src/suites/99-own-raft/plots/late-candidate.ts';
import { delayMessages } from '../../grading/src/suites/99-own-raft/plots/late-snapshots.ts';
import { playFigure8, repairTail } from '../../grading/src/suites/99-own-raft/plots/long-logs.ts';
import { playOldMessages } from '../../grading/src/suites/99-own-raft/plots/old-messages.ts';
import { playRandomTerms } from '../../grading/src/suites/99-own-raft/plots/random-terms.ts';
import { playRivals } from '../../grading/src/suites/99-own-raft/plots/rivals.ts';
import { playSecondRead } from '../../grading/src/suites/99-own-raft/plots/second-read.ts';
import { playSecondTerm } from '../../grading/src/suites/99-own-raft/plots/second-term.ts';
import { disturbTransfer } from '../../grading/src/suites/99-own-raft/plots/transfers.ts';
import type { AnyRaft } from '../../grading/src/suites/99-own-raft/read-view.ts';

const plots: [string, number[], (driver: Driver) => void][] = [
  ['a second term', [3, 4, 5], playSecondTerm],
  ['a late candidate', [3, 4, 5], playLateCandidate],
  ['two rivals', [3, 4, 5], playRivals],
  ['a second read', [3, 4, 5], playSecondRead],
  ['old messages', [3, 4, 5], playOldMessages],
  ['Figure 8', [3], (driver) => playFigure8(driver, 70)],
  ['a repaired tail', [3], (driver) => repairTail(driver, 70)],
  [
    'long random terms',
    [3, 4, 5],
    (driver) => playRandomTerms(driver, 4, { hasLogs: true, hasBadNetwork: true, isLong: true }),
  ],
];

function expectEnds(design: object, sizes: number[], play: (driver: Driver) => void): void {
  const causes: string[] = [];
  for (let seed = 0; seed < 30; seed++)
    try {
      play(new Driver(design as AnyRaft, seed, sizes[seed % sizes.length] ?? 3, simulate));
    } catch (error) {
      if (!(error instanceof PlotEnded)) throw error;
      causes.push(error.message);
    }
  expect(causes.length, causes.join('; ')).toBeLessThanOrEqual(3);
}

describe.each(Object.entries({ reference, slow, ticks, preVote }))('with the design %s', (_name, design) => {
  test.for(plots)('%s: 27 of 30 runs reach their end', ([, sizes, play]) => expectEnds(design, sizes, play));
});

test('with snapshots, 27 of 30 runs of each plot reach their end', () => {
  expectEnds(snapshots, [3], (driver) => disturbTransfer(driver, driver.random.below(7)));
  for (const plan of [2, 3, 4, 5]) expectEnds(snapshots, [3, 4, 5], (driver) => delayMessages(driver, plan));
});
