/** §5.3: scenarios of the milestone `confirmed-reads` in which a round of confirmation must not commit an entry. */
import type { Address } from '@weekend/protocol';
import { termAt } from '@weekend/raft';
import { check } from '../check.ts';
import { get, put } from '../client-requests.ts';
import { type Cluster, kvScenario } from '../cluster.ts';

/** A round does not compare logs. So the old leader must not commit its own last entry because of the new leader's round. */
export const roundReachesConflictingLog = kvScenario(3, (cluster) => {
  cluster.startsWithOldValue();
  cluster.disconnects('n1');
  cluster.ask('n1', put('x', 'lost'));
  cluster.elects('n2');
  cluster.puts('n2', put('x', 'new'));
  cluster.loses(() => true);
  cluster.delays('AppendEntries', 'to', 'n1');
  checkRoundCommitsNothing(cluster, 'n2');
});

/** A round carries no entries. So the leader must not count a confirmation as a copy of its last entry. */
export const roundPassesWrite = kvScenario(3, (cluster) => {
  cluster.startsWithOldValue();
  cluster.delays('AppendEntries');
  cluster.ask('n1', put('x', 'lost'));
  checkRoundCommitsNothing(cluster, 'n1');
});

/** Sends a read to `leader`, and checks that n1 commits no entry that only n1 stores. */
function checkRoundCommitsNothing(cluster: Cluster, leader: Address): void {
  cluster.ask(leader, get('x', 'consistent'));
  cluster.passes(10);
  const { log, commitIndex } = cluster.state('n1');
  const index = log.findIndex(({ term }, i) => termAt(cluster.state('n3').log, i + 1) !== term) + 1;
  const handler = leader === 'n1' ? 'onConfirmLeaderReply' : 'onConfirmLeader';
  check(index === 0 || commitIndex < index, 'round-commits-entry', { node: 'n1', index, handler });
}
