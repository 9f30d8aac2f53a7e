/** Tests a leader whose cluster grows or removes it, with correct code for stage 08. */

import type { Address } from '@weekend/protocol';
import { electionTimeout, membersAt, type ReadMode } from '@weekend/raft';
import { names } from '../../raft/messages.ts';
import { event } from '../check.ts';
import { get, put } from '../client-requests.ts';
import { type Cluster, type KvScenario, largeScenario } from '../cluster.ts';
import { checkNotRefused } from '../sent-requests.ts';

/** n1 was a majority by itself when it was elected. Later, two new members elect another leader. */
export const growsFromOneNode = (mode: ReadMode): KvScenario => ({
  ...largeScenario(3, (cluster) => {
    cluster.startsWithOldValue();
    cluster.reads(cluster.ask('n1', get('x', mode)), 'old');
    for (const node of ['n2', 'n3']) {
      changeMembers(cluster, 'add', node);
      cluster.within(1_000, () =>
        membersAt(cluster.state(node), cluster.state(node).commitIndex).members.voters.includes(node),
      );
    }
    cluster.disconnects('n1');
    cluster.puts(nextLeader(cluster), put('x', 'new'));
    const read = cluster.ask('n1', get('x', mode));
    cluster.passes(60);
    cluster.isFresh(read, 'new');
  }),
  voters: ['n1'],
});

/** The write follows the removal in the log. So n1 steps down first, and the next leader commits the write. */
export const removesItself: KvScenario = {
  ...largeScenario(3, (cluster) => {
    cluster.startsWithOldValue();
    changeMembers(cluster, 'remove', 'n1');
    cluster.passes(1);
    const request = cluster.ask('n1', put('x', 'A'));
    cluster.answered(request);
    const leader = nextLeader(cluster);
    cluster.puts(leader, put('y', 'B'));
    // A leader may refuse new writes during its removal.
    if (cluster.state(leader).kv.machine.pairs.some(({ value }) => value === 'A')) checkNotRefused(request);
  }),
  voters: names(3),
};

function changeMembers(cluster: Cluster, change: 'add' | 'remove', node: Address): void {
  const { version } = membersAt(cluster.state('n1')).members;
  cluster.holds(() => false, event(change === 'add' ? 'kv-adds-member' : 'kv-removes-member', { node }));
  cluster.sim.deliver(cluster.sim.inject('operator', 'n1', { kind: 'ChangeMembers', change, node, version }));
}

/** Waits first, because a member ignores candidates shortly after a heartbeat. */
function nextLeader(cluster: Cluster): Address {
  cluster.passes(electionTimeout.max);
  return cluster.electsOneOf(['n2', 'n3']);
}
