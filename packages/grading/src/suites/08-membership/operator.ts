/**
 * Simulates an operator that changes the members all the time. It is a part of the leader, so it needs no client and no
 * connection.
 */
import type { Address, Protocol } from '@weekend/protocol';
import { membersAt, type Raft, type State } from '@weekend/raft';

interface WithOperator extends State {
  heartbeats?: number;
}

/** Every fourth heartbeat, the leader receives a request to add or remove a node. One voter always stays. */
export const withOperator = (node: Protocol<Raft>, nodes: readonly Address[]): Protocol<Raft> => ({
  ...node,
  onTimer(state: WithOperator, timer, world) {
    node.onTimer(state, timer, world);
    if (timer !== 'heartbeat' || state.role.kind !== 'leader') return;
    state.heartbeats = (state.heartbeats ?? 0) + 1;
    if (state.heartbeats % 4 > 0) return;
    const { version, voters, learners } = membersAt(state).members;
    const other = world.choose(nodes);
    const isMember = [...voters, ...learners].includes(other);
    if (isMember && voters.length < 3) return;
    const change = isMember ? 'remove' : 'add';
    node.onMessage(state, 'operator', { kind: 'ChangeMembers', change, node: other, version }, world);
  },
});
