/**
 * §5.3, Figure 2 "AppendEntries RPC", receiver 3 and 4: tests that a follower deletes conflicting entries, and keeps
 * those that it already has.
 */
import type { Command, Replication } from '@weekend/raft';
import { alsoWithNames, withOddInput } from '../../../scenario.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { three } from '../../raft/messages.ts';
import { withClients } from '../../raft/test-nodes.ts';
import { entry } from '../entries.ts';
import { FollowerChecker } from '../follower-checker.ts';
import { everyPair, part, receives } from '../follower-tables.ts';
import {
  handlersOf,
  type ReplicationScenario,
  runReplicationScenarios,
  withoutHandlerChecks,
  withSleep,
} from '../test-nodes.ts';
import { conversations } from './any-conversation.ts';

export const appendsWhatIsNew: MilestoneTest<Replication> = (stage, randomOptions) =>
  runReplicationScenarios(stage, handlersOf.follower, [
    oneByOne,
    anOldMessageComesLate,
    theSameAgain,
    ...[2, 3].map(aConflictOfTheSameWords),
    ...[oneByOne, anOldMessageComesLate, theSameAgain].map(withSleep),
    withoutHandlerChecks(manyEntries),
    ...everyPair('log'),
    ...alsoWithNames(['0', '10', '2', '1'], fromTwoLeaders),
    ...conversations(randomOptions, 'log', 10),
    replaces(configuration),
    withClients(replaces(retry)),
    withOddInput('transfer', duringATransfer),
  ]);

const singleEntries = [0, 1, 2, 3, 4, 5].map((prev) => part([1, 1, 3, 5, 5], { prev, count: 1 }));
const oneByOne = receives('log', { term: 4 }, singleEntries);

/** The leader has already committed entry 2. If a follower deletes it now, a leader without this entry can be elected. */
const anOldMessageComesLate = receives('log', { term: 4, log: [1] }, [
  part([1, 5, 5, 5], { prev: 1, count: 1 }),
  part([1, 5, 5, 5], { prev: 1, count: 3 }),
  part([1, 5, 5, 5], { prev: 1, count: 1 }),
  part([1, 5, 5, 5], { prev: 2, count: 1 }),
]);

const theSameAgain = receives('log', { term: 4, log: [1, 3] }, Array(3).fill(part([1, 5, 5], { prev: 1 })));

/** The client has sent the same command to both leaders. Entries are compared by index and term, not by their command. */
const aConflictOfTheSameWords = (term: number): ReplicationScenario =>
  receives('log', { term: 4, log: [1, term] }, [
    { ...part([1, 5], { prev: 1 }), entries: [{ ...entry(2, term), term: 5 }] },
  ]);

const configuration = { kind: 'no-op', members: { version: 1, voters: three, learners: ['n4'] } } as const;

const retry = { kind: 'write', id: { session: 's1', seq: 1 }, write: { kind: 'delete', key: 'x' } } as const;

/** An uncommitted change of the members (stage 08), or a client's retry, is replaced like any other entry. */
const replaces = (command: Command): ReplicationScenario =>
  receives('log', { term: 5, log: [5] }, [
    { ...part([5], { prev: 1 }), entries: [{ term: 5, command }] },
    part([5, 6], { term: 6, leader: 'n3', prev: 0 }),
  ]);

const duringATransfer: ReplicationScenario = (testNodes) => {
  const node = testNodes.follower(three, { term: 4, log: [1] });
  node.state.receiving = { term: 4, lastIndex: 2, chunks: [] };
  new FollowerChecker(node, 'log').hears(part([1, 1, 5], { prev: 1 }));
};

/**
 * A leader may send thousands of entries in one message. They replace the entries of an outdated leader. When they arrive
 * again with a few more, the follower already has most of them.
 */
const manyEntries: ReplicationScenario = (testNodes) => {
  const count = 2_600;
  const outdated = Array.from({ length: count / 2 }, () => 2);
  const leader = [1, ...Array.from({ length: count }, (_, i) => (i < count - 5 ? 4 : 5))];
  const messages = [part(leader, { prev: 1, count: count - 5 }), part(leader, { prev: 1 })];
  receives('log', { term: 4, log: [1, ...outdated] }, messages)(testNodes);
};

function fromTwoLeaders(nodes: readonly [string, string, string, string]): ReplicationScenario {
  const messages = [
    part([1, 5], { leader: nodes[1], prev: 1 }),
    part([1, 5, 6], { term: 6, leader: nodes[2], prev: 1 }),
  ];
  return receives('log', { term: 4, log: [1, 2] }, messages, [...nodes]);
}
