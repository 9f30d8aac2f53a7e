/**
 * §5.3, Figure 2 "AppendEntries RPC", receiver 1 and 2: tests that a follower reports success only if its log matches
 * the leader's.
 */

import type { Replication } from '@weekend/raft';
import { withOddInput } from '../../../scenario.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { earliestTimers, type RandomChoices } from '../../../test-node.ts';
import { names, ofKind, three } from '../../raft/messages.ts';
import { check } from '../check.ts';
import { everyPair, part, receives } from '../follower-tables.ts';
import { handlersOf, type ReplicationScenario, runReplicationScenarios, withSleep } from '../test-nodes.ts';
import { conversations } from './any-conversation.ts';

export const consistencyCheck: MilestoneTest<Replication> = (stage, randomOptions) =>
  runReplicationScenarios(stage, handlersOf.follower, [
    fromTheBeginning,
    ...[2, 3, 4].map(aTermThatIsOver),
    withSleep(aTermThatIsOver(3)),
    ...everyPair('answers'),
    ...conversations(randomOptions, 'answers', 10),
    keepsRandomTimeout,
    storesWhatItConfirms,
    withOddInput('sender', receives('answers', { term: 5 }, [part([5], { prev: 0, leader: 'n9' })])),
    votedForTheLoser,
  ]);

const fromTheBeginning = receives('answers', { term: 5, votedFor: 'n2' }, [
  part([], { prev: 0 }),
  ...[1, 0].map((prev) => part([5, 5], { prev })),
]);

/** A success promises that the entries are on the disk. The next step tests entries that the follower already has. */
const storesWhatItConfirms = receives('log', { term: 5 }, [part([5, 5], { prev: 0 }), part([5, 5, 5], { prev: 2 })]);

/** The message was delayed. It would match the log, but its leader was replaced long ago. */
function aTermThatIsOver(size: number): ReplicationScenario {
  const messages = [
    part([1, 3], { prev: 2 }),
    part([1, 3, 3], { term: 3, leader: `n${size}`, prev: 2 }),
    part([1, 3], { term: 3, leader: `n${size}`, prev: 2 }),
    part([1, 2], { term: 2, leader: `n${size}`, prev: 1 }),
  ];
  return receives('answers', { term: 4, log: [1, 3] }, messages, names(size));
}

/** n1 voted for n3, but n2 has won with the votes of n4 and n5. */
const votedForTheLoser: ReplicationScenario = (testNodes) => {
  const n1 = testNodes.follower(names(5), { term: 5, votedFor: 'n3' });
  n1.hears('n2', part([5, 5], { prev: 0 }));
  const isAccepted = ofKind('AppendEntriesReply', n1.sent).some(({ message }) => message.success);
  check(isAccepted, 'refused-after-other-vote', { node: n1.me, votedFor: 'n3', leader: 'n2', term: 5 });
};

/** Two followers receive the same message. One draws the smallest random values, and the other one the largest. */
const keepsRandomTimeout: ReplicationScenario = (testNodes) => {
  const latestTimers: RandomChoices = { delay: (_min, max) => max, draw: (options) => options - 1 };
  const n1 = testNodes.follower(three, { term: 5, randomChoices: earliestTimers });
  const n3 = testNodes.follower(three.toReversed(), { term: 5, randomChoices: latestTimers });
  for (const prev of [1, 0, 1]) {
    for (const node of [n1, n3]) node.hears('n2', part([5], { prev }));
    const isRandom = n1.timers.get('election') !== n3.timers.get('election');
    check(isRandom, 'election-data-changed', { node: n3.me, handler: 'onAppendEntries', field: 'timer' });
  }
};
