/** The trace of a failed grade: two leaders in one term. */

import { election } from '@solutions/03-election/election.ts';
import type { Shape, Trace } from '@weekend/protocol';
import { emptyKeyValueStore, heartbeatOnlyReplication, type Raft, raftNode } from '@weekend/raft';
import { simulate } from '@weekend/simulator';

export function twoLeaders(): Trace<Shape> {
  const node = raftNode({
    election: {
      ...election,
      onRequestVote(state, from, message, world) {
        if (message.term === state.currentTerm) state.votedFor = null;
        election.onRequestVote(state, from, message, world);
      },
    },
    replication: heartbeatOnlyReplication,
    keyValue: emptyKeyValueStore,
  });
  const sim = simulate<Raft>({ seed: 1, nodes: { n1: node, n2: node, n3: node }, network: 'by hand', record: true });
  sim.fire('n1', 'election');
  sim.fire('n2', 'election');
  const leaders = () => sim.nodes.filter((name) => sim.state(name)?.role.kind === 'leader').length;
  for (const packet of sim.packets.filter(({ to }) => to === 'n3')) sim.deliver(packet);
  for (const packet of sim.packets.filter(({ from }) => from === 'n3')) if (leaders() < 2) sim.deliver(packet);
  return sim.trace as Trace<Shape>;
}
