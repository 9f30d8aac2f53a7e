/** Checks each commit at once. Few runs would go on to lose a wrong commit, and a snapshot can replace wrong data. */
import type { Address } from '@weekend/protocol';
import { membersAt, type State, termAt } from '@weekend/raft';
import type { CheckFailed } from '../../../check.ts';
import { findDataDifference } from '../../05-kv-store/client-invariants.ts';
import { failure } from '../check.ts';

/** Returns the check for one run. Its argument is the node whose handler has run. */
export function watchCommits(): (state: State) => CheckFailed | undefined {
  /** Also contains the last state of a node that is down, because its log still counts. */
  const nodes = new Map<Address, State>();
  let committed = 0;
  return (state) => {
    nodes.set(state.me, state);
    const others = [...nodes.values()].filter((other) => other !== state);
    const isNewCommit = state.commitIndex > committed;
    committed = Math.max(committed, state.commitIndex);
    return isNewCommit && state.role.kind === 'leader'
      ? findMissingMajority(state, nodes)
      : findDataDifference([state, ...others]);
  };
}

function findMissingMajority(leader: State, nodes: ReadonlyMap<Address, State>): CheckFailed | undefined {
  const { me: node, commitIndex: index, log } = leader;
  const hasEntry = (voter: Address): boolean => termAt(nodes.get(voter)?.log ?? [], index) === termAt(log, index);
  const isMajority = (voters: readonly Address[]): boolean => voters.filter(hasEntry).length > voters.length / 2;
  const { voters } = membersAt(leader).members;
  // An entry before the latest configuration is also safe with a majority of the voters of its own time.
  if (isMajority(voters) || isMajority(membersAt(leader, index).members.voters)) return undefined;
  return failure('too-few-voters', {
    node,
    index,
    voters: voters.join(', '),
    stored: voters.filter(hasEntry).join(', '),
  });
}
