/**
 * Explores a leader that receives requests to change the members, in any order between the replies of the other nodes.
 */
import type { Injection } from '@weekend/explorer';
import { type Members, type Membership, type Raft, type State, termAt } from '@weekend/raft';
import { type ExploredRule, everyOrder } from '../exhaustive.ts';
import { createRequest as writeRequest } from '../log-replication/recording-client.ts';
import { formatRun } from '../raft/format-run.ts';
import type { RuleViolation } from '../suite.ts';
import { failure } from './check.ts';
import { membershipNode } from './test-nodes.ts';

const voters = ['n1', 'n2'];

const changes = [
  ['add', 'n4', 0],
  ['remove', 'n2', 0],
  ['remove', 'n2', 1],
  ['add', 'n5', 1],
] as const;

const requests = changes.map(
  ([change, member, version]): Injection<Raft> => ({
    from: 'operator',
    to: 'n1',
    message: { kind: 'ChangeMembers', change, node: member, version },
  }),
);

export function anyOrder(stage: Membership): RuleViolation | undefined {
  const oneChange: ExploredRule<Raft, object> = {
    name: 'One change at a time (dissertation §4.1)',
    check: ({ state }) => state && findUnsafeChange(state),
  };
  const node = membershipNode(stage, {}, { voters });
  return everyOrder<Raft, object>(
    {
      nodes: Object.fromEntries(voters.map((name) => [name, node])),
      // Explores only elections in which n1 is the candidate.
      within: ({ me, role, currentTerm, log }) =>
        currentTerm <= 1 && log.length <= 5 && (me === 'n1' || role.kind === 'follower'),
      injections: [...requests, { from: 'c1', to: 'n1', message: writeRequest('v'), times: 2 }],
      invariants: [oneChange],
    },
    formatRun,
  );
}

/**
 * Returns a mistake if the leader has two uncommitted changes, or if a change concerns more than one voter. The
 * majorities before and after such changes may have no node in common.
 */
function findUnsafeChange({ me: node, role, configurations, commitIndex, log, currentTerm }: State) {
  if (role.kind !== 'leader') return undefined;
  const open = configurations.filter(({ index }) => index > commitIndex);
  const own = open.filter(({ index }) => termAt(log, index) === currentTerm);
  if (open.length > 1 && own.length > 0)
    return failure('two-open-changes', { node, entries: open.map(({ index }) => index) });
  for (const [i, { members }] of configurations.entries()) {
    const before = configurations[i - 1]?.members;
    if (before && differences(before, members) > 1)
      return failure('several-voters', { node, version: members.version });
  }
  return undefined;
}

const differences = (a: Members, b: Members): number =>
  a.voters.filter((voter) => !b.voters.includes(voter)).length +
  b.voters.filter((voter) => !a.voters.includes(voter)).length;
