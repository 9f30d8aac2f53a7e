/**
 * §5.3, Leader Append-Only: tests that a leader adds a client's command to the end of its log and changes nothing else.
 */
import { copyPlainData, findDifference } from '@weekend/protocol';
import type { Replication } from '@weekend/raft';
import { withOddInput } from '../../../scenario.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { heartbeatRefused, names, three } from '../../raft/messages.ts';
import { check } from '../check.ts';
import { formatLog, logOf } from '../entries.ts';
import { leaderAfterRestart } from '../fill-log.ts';
import { leaderWithRule } from '../leader-checker.ts';
import { answered, createRequest } from '../recording-client.ts';
import {
  type Node,
  type ReplicationScenario,
  runReplicationScenarios,
  withoutHandlerChecks,
  withSleep,
} from '../test-nodes.ts';

export const leaderAppends: MilestoneTest<Replication> = (stage) =>
  runReplicationScenarios(
    stage,
    ['onElected', 'onCommand'],
    [
      ...[1, 2, 3, 5].map((size) => appends(size, ['a', 'b', 'b', 'c'])),
      appends(3, ['a', undefined, undefined]),
      ...[[], [1], [1, 1, 3], [1, 2]].map(keepsAllItHas),
      asAFollower,
      asACandidate,
      asALeaderNoMore,
      twoNodesTogether,
      keepsWhatNobodyAcknowledged,
      withSleep(keepsWhatNobodyAcknowledged),
      withoutHandlerChecks(manyCommands),
      ...[1, 3].map((committed) => appends(3, [undefined, 'a'], committed)),
      withoutHandlerChecks(withOddInput('restart', afterARestart)),
    ],
  );

const among = leaderWithRule('messages');

/** A command without a value is a no-op. */
const appends =
  (size: number, values: readonly (string | undefined)[], committed = 0): ReplicationScenario =>
  (testNodes) => {
    const leader = among(testNodes, names(size), [1, 1, 3], { committed });
    const n1 = leader.node;
    for (const value of values) leader.asks(value);
    n1.fires('heartbeat');
    const [log, saved] = [formatLog(n1.state.log), formatLog(n1.disk.log ?? [])];
    const isSaved = findDifference(n1.disk.log, n1.state.log, 'log') === undefined;
    check(isSaved, 'entry-not-saved', { node: 'n1', log, saved });
  };

/** A new leader must keep all entries. Some may be committed although only the previous leader knew this. */
const keepsAllItHas =
  (terms: readonly number[]): ReplicationScenario =>
  (testNodes) => {
    const log = logOf(terms);
    const n1 = testNodes.leader(three, { term: 3, log: terms });
    const kept = n1.state.log.slice(0, log.length);
    const values = { node: 'n1', before: formatLog(log), after: formatLog(n1.state.log) };
    check(findDifference(kept, log, 'log') === undefined, 'new-leader-lost-entries', values);
  };

/** No follower replies for a long time. The commands stay: a majority may have stored them already, and only the replies were lost. */
const keepsWhatNobodyAcknowledged: ReplicationScenario = (testNodes) => {
  const leader = among(testNodes, three, [1, 3]);
  for (const value of ['a', 'b', 'c']) {
    leader.asks(value);
    for (let heartbeat = 0; heartbeat < 30; heartbeat++) leader.heartbeat();
  }
};

/** The task sets no limit for the number of uncommitted commands. */
const manyCommands: ReplicationScenario = (testNodes) => {
  const leader = among(testNodes, three, [1, 3]);
  for (let i = 0; i < 105; i++) leader.asks(`${i}`);
};

/** After a restart of all nodes, `commitIndex` is 0. If the leader then refuses its no-op, it never commits again. */
const afterARestart: ReplicationScenario = (testNodes) => leaderAfterRestart(testNodes, 'messages').asks();

const asAFollower: ReplicationScenario = (testNodes) => refuses(testNodes.follower(three, { term: 3, log: [1, 3] }));

const asACandidate: ReplicationScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 3, log: [1, 3] });
  n1.fires('election');
  refuses(n1);
};

const asALeaderNoMore: ReplicationScenario = (testNodes) => {
  const leader = among(testNodes, three, [1, 3]);
  leader.asks('a');
  leader.node.hears('n2', heartbeatRefused(5));
  refuses(leader.node);
};

/** Two leaders of two clusters run in one process, as in a simulation. */
const twoNodesTogether: ReplicationScenario = (testNodes) => {
  const one = among(testNodes, three, []);
  const other = among(testNodes, ['m1', 'm2', 'm3'], []);
  one.asks('a');
  other.asks('b');
  one.asks('c');
};

function refuses(node: Node): void {
  const { me, state, disk } = node;
  const role = state.role.kind;
  const before = copyPlainData({ log: state.log, disk: disk.log });
  node.hears('c1', createRequest('x'));
  const index = answered(state) ?? null;
  check(index === null, 'command-accepted', { node: me, role, index: index ?? 0 });
  const isSame = findDifference(before, { log: state.log, disk: disk.log }, 'log') === undefined;
  const values = { node: me, role, before: formatLog(before.log), after: formatLog(state.log) };
  check(isSame, 'command-appended', values);
}
