/**
 * §5.4.1: tests that a node does not vote for a candidate whose log is less up-to-date than its own. Five comparisons cover all
 * cases.
 */
import type { Election } from '@weekend/raft';
import { withOddInput } from '../../../scenario.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { emptyLog, heartbeatRefused, isUpToDate, type LogEnd, requestVote, three } from '../../raft/messages.ts';
import { changingLogs } from '../changing-logs.ts';
import { logOf } from '../node.ts';
import { afterLongPartition, type ElectionScenario, type Node, runElectionScenarios } from '../test-nodes.ts';
import { checkVoteGranted, checkVoteRefused } from '../vote-checks.ts';

export const upToDateLog: MilestoneTest<Election> = (stage, randomOptions) =>
  runElectionScenarios(
    stage,
    ['onNewerTerm', 'onRequestVote'],
    [
      ...logPairs.map(comparesLogs),
      alsoInTheFirstTerm,
      ...(['follower', 'candidate', 'leader'] as const).map(refusesAgainAndAgain),
      ...[muchShorterAndYetNewer, ...unlikeNumbers.map(comparesNumbers)].map((each) => withOddInput('numbers', each)),
      ...changingLogs(randomOptions),
      formerLeaderVotes,
      afterLongPartition(refusesOutdatedLogs),
    ],
  );

const endsAt = (lastLogIndex: number, lastLogTerm: number): LogEnd => ({ lastLogIndex, lastLogTerm });

/** The terms of the voter's entries. */
const logs = [[1], [3], [1, 1], [1, 3], [3, 3], [1, 1, 1], [1, 2, 5], []];

const ends: LogEnd[] = [
  emptyLog,
  ...[1, 2, 3, 4].flatMap((lastLogIndex) => [1, 2, 3, 4, 5, 6].map((lastLogTerm) => endsAt(lastLogIndex, lastLogTerm))),
];

/** Each voter's log with each candidate's log that ends near the end of the voter's log. */
export const logPairs = logs.flatMap((log) =>
  ends.map((end) => ({
    log,
    end,
    isUpToDate: isUpToDate(end, endsAt(log.length, log.at(-1) ?? 0)),
  })),
);

const comparesLogs =
  ({ log, end, isUpToDate }: (typeof logPairs)[number]): ElectionScenario =>
  (testNodes) => {
    const voter = testNodes.follower(three, { term: 6, log });
    if (isUpToDate) checkVoteGranted(voter, requestVote(7, 'n2', end));
    else checkVoteRefused(voter, requestVote(7, 'n2', end));
  };

/** The longer log wins only if the last terms are equal. Otherwise, even a large difference in length does not matter. */
const muchShorterAndYetNewer: ElectionScenario = (testNodes) => {
  const log = Array.from({ length: 300 }, () => 2);
  const voter = (terms: readonly number[]) => testNodes.follower(three, { term: 4, log: terms });
  checkVoteGranted(voter(log), requestVote(5, 'n3', endsAt(1, 3)));
  checkVoteRefused(voter([3]), requestVote(5, 'n3', endsAt(300, 2)));
  checkVoteRefused(voter(log), requestVote(5, 'n3', endsAt(299, 2)));
};

/** Terms and indexes that reveal wrong comparisons: as text, as small integers, or combined into a single number. */
const unlikeNumbers: readonly { log: readonly number[]; behind: LogEnd; ahead: LogEnd }[] = [
  { log: [9], behind: endsAt(10, 8), ahead: endsAt(1, 10) },
  { log: [10], behind: endsAt(1, 9), ahead: endsAt(1, 11) },
  { log: [256], behind: endsAt(2, 255), ahead: endsAt(1, 257) },
  { log: [65_536], behind: endsAt(2, 65_535), ahead: endsAt(1, 65_537) },
  { log: [5, 5], behind: endsAt(3, 4), ahead: endsAt(1, 2 ** 32 + 5) },
  { log: [2 ** 31 + 1], behind: endsAt(2, 5), ahead: endsAt(1, 2 ** 31 + 1) },
  { log: [2], behind: endsAt(10_000_000, 1), ahead: endsAt(10_000_000, 2) },
  { log: Array.from({ length: 10 }, () => 2), behind: endsAt(9, 2), ahead: endsAt(11, 2) },
];

const comparesNumbers =
  ({ log, behind, ahead }: (typeof unlikeNumbers)[number]): ElectionScenario =>
  (testNodes) => {
    const term = Math.max(...log, ahead.lastLogTerm) + 3;
    const voter = testNodes.follower(three, { term: term - 1, log });
    checkVoteRefused(voter, requestVote(term, 'n2', behind));
    checkVoteGranted(voter, requestVote(term, 'n3', ahead));
  };

/**
 * The voter knows the leader of term 1 without having voted for it. Another candidate of this term requests its vote
 * late.
 */
const alsoInTheFirstTerm: ElectionScenario = (testNodes) => {
  const voter = testNodes.follower(three, { term: 1, log: [1, 1] });
  checkVoteRefused(voter, requestVote(1, 'n2', emptyLog));
};

/**
 * An outdated candidate requests the vote in one term after another. The voter refuses, whatever role it had, and its vote stays
 * free for others.
 */
const refusesAgainAndAgain =
  (role: 'follower' | 'candidate' | 'leader'): ElectionScenario =>
  (testNodes) => {
    const start = { term: 4, log: [1, 3] };
    const voter =
      role === 'follower'
        ? testNodes.follower(three, { ...start, votedFor: 'n2' })
        : testNodes.already(role, three, start);
    for (let request = 0; request < 12; request++)
      checkVoteRefused(voter, requestVote(voter.state.currentTerm + 1, 'n2', endsAt(7, 2)));
    // A leader whose followers reply may refuse every vote request.
    if (role === 'leader') return;
    checkVoteGranted(voter, requestVote(voter.state.currentTerm, 'n3', endsAt(2, 3)));
  };

/** A former leader must vote for a more up-to-date log, even if this log does not contain the former leader's entries. */
const formerLeaderVotes: ElectionScenario = (testNodes) => {
  const voter = testNodes.already('leader', three, { term: 4, log: [1] });
  const { currentTerm: term, log } = voter.state;
  log.push(...logOf([term, term]));
  voter.hears('n2', heartbeatRefused(term + 1));
  checkVoteGranted(voter, requestVote(term + 2, 'n2', endsAt(2, term + 1)));
};

function refusesOutdatedLogs(voter: Node): void {
  for (const end of [endsAt(2, 2), endsAt(4, 1)])
    checkVoteRefused(voter, requestVote(voter.state.currentTerm + 1, 'n2', end));
}
