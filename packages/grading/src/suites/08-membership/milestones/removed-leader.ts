/** Dissertation §4.2.2: tests that a removed leader continues until its removal is committed, and then steps down. */
import type { Address } from '@weekend/protocol';
import { type Entry, type Members, membersAt } from '@weekend/raft';
import { anyConfigurations } from '../any-configurations.ts';
import { check } from '../check.ts';
import {
  acknowledge,
  append,
  change,
  commitAll,
  lead,
  logOf,
  members,
  type Node,
  type TestCase,
  testOf,
  write,
} from '../test-nodes.ts';

export const removedLeader = testOf(
  ['members', 'onChangeMembers', 'majorityIndex', 'onMembersCommitted', 'canStartElection'],
  (options) => [
    (start) => lead(start()),
    staysOtherwise,
    stepsDown(['n2', 'n3']),
    stepsDown(['n2'], ['n6']),
    stepsDown(['n2', 'n3', 'n4'], [], 2),
    stepsDown(['n2', 'n3', 'n4', 'n5'], ['n6'], 2),
    ...changes.flatMap(([before, after]) => [0, 2, 3].map((commit) => startsElection(before, after, commit))),
    ...changes.flatMap(([before, after]) => [2, 3].map((commit) => startsElection(before, after, commit, commit))),
    inheritsItsRemoval,
    isRemovedTwice,
    ...anyConfigurations(options, checkElection),
  ],
);

const stepsDown =
  (others: readonly Address[], learners: readonly Address[] = [], compacted = 0): TestCase =>
  (start) => {
    const log = logOf([1, 1], { 2: members(1, ['n1', ...others], learners) });
    const node = lead(start(log, 'n1', compacted));
    commitAll(node);
    const { voters } = change(node, 'remove', 'n1', 1);
    check(!voters.includes('n1'), 'not-changed', { node: 'n1', change: 'remove', member: 'n1' });
    const removal = node.state.log.length;
    const checkLeads = () => check(node.state.role.kind === 'leader', 'steps-down-too-early', { node: 'n1' });
    checkLeads();
    write(node);
    const majority = Math.floor(others.length / 2) + 1;
    for (const other of others.slice(0, majority)) {
      checkLeads();
      acknowledge(node, [other], removal);
    }
    const { role } = node.state;
    check(role.kind === 'follower' && role.leader !== 'n1', 'stays-leader', { node: 'n1', role: role.kind });
    node.fires('election');
    check(node.state.currentTerm === 5, 'non-voter-stands', { node: 'n1', kind: 'removed' });
  };

/** n1 wins an election while its removal is not committed yet. */
const inheritsItsRemoval: TestCase = (start) => {
  const node = lead(start(logOf([1, 1], { 2: members(1, ['n2', 'n3']) })));
  commitAll(node);
  check(node.state.role.kind === 'follower', 'stays-leader', { node: 'n1', role: node.state.role.kind });
};

/** After each removal, n2 adds n1 again. */
const isRemovedTwice: TestCase = (start) => {
  const node = start(logOf([1]));
  for (const version of [0, 3]) {
    commitAll(lead(node));
    change(node, 'remove', 'n1', version);
    commitAll(node);
    check(node.state.role.kind === 'follower', 'stays-leader', { node: 'n1', role: node.state.role.kind });
    const [term, end] = [node.state.currentTerm + 1, node.state.log.length];
    const added = { 2: members(version + 2, ['n2', 'n3'], ['n1']), 3: members(version + 3, ['n2', 'n3', 'n1']) };
    append(node, 'n2', term, end, logOf([term, term, term], added), end + 3);
  }
};

const staysOtherwise: TestCase = (start) => {
  const node = lead(start(logOf([1])));
  commitAll(node);
  change(node, 'remove', 'n3', 0);
  commitAll(node);
  check(node.state.role.kind === 'leader', 'voter-steps-down', { node: 'n1', member: 'n3' });
};

type Status = 'voter' | 'learner' | 'removed';

/** The status of n4 before and after the latest change. */
const changes: readonly (readonly [Status, Status])[] = [
  ['voter', 'voter'],
  ['voter', 'removed'],
  ['learner', 'voter'],
  ['learner', 'learner'],
  ['learner', 'removed'],
  ['removed', 'learner'],
  ['removed', 'removed'],
];

const having = (version: number, status: Status): Members =>
  members(version, status === 'voter' ? ['n2', 'n4'] : ['n2'], status === 'learner' ? ['n4'] : []);

function logWithChange(before: Status, after: Status, leaderCommit: number): Entry[] {
  // It does not matter that n4 was a voter before a committed change.
  const first = having(1, leaderCommit > 0 ? 'voter' : before);
  return logOf([1, 1, 1, 1], { 1: first, 2: having(2, before), 3: having(3, after) });
}

/** Entries 2 and 3 contain the two configurations. n4 knows that the entries up to `leaderCommit` are committed. */
const startsElection =
  (before: Status, after: Status, leaderCommit: number, compacted = 0): TestCase =>
  (start) => {
    const node = start(logWithChange(before, after, leaderCommit), 'n4', compacted);
    if (leaderCommit > 0) append(node, 'n2', 4, 3, [], leaderCommit);
    // The first election has no winner, so the timer fires again.
    checkElection(node);
    checkElection(node);
  };

/** Fires the election timer, and checks whether the node starts an election. */
function checkElection(node: Node): void {
  const { me, state } = node;
  const { members: latest, index } = membersAt(state);
  const term = state.currentTerm;
  node.fires('election');
  const stands = node.state.currentTerm > term;
  const kind = latest.learners.includes(me) ? 'learner' : 'removed';
  if (latest.voters.includes(me)) check(stands, 'voter-does-not-stand', { node: me });
  else if (kind === 'learner' || index <= state.commitIndex) check(!stands, 'non-voter-stands', { node: me, kind });
  // §4.2.2 lets any node outside an uncommitted configuration start an election. Only a former voter must do so.
  else if (membersAt(state, index - 1).members.voters.includes(me))
    check(stands, 'removal-stops-elections', { node: me });
}
