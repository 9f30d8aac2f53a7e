/** Remembers the pages' confirmed writes to one cluster, for the guide's "put, kill, get". */
import { findLeader, type NodeObservation } from '@weekend/cluster/status/cluster-status';
import type { ConfirmedWrite } from '@weekend/workbench/server';

const maxWrites = 25;

export class WriteHistory {
  writes: ConfirmedWrite[] = [];

  recordWrite(write: ConfirmedWrite): void {
    this.writes = [...this.writes, write].slice(-maxWrites);
  }

  recordLeaderKill(node: string): void {
    for (const write of this.writes) write.killedLeader ??= node;
  }

  /** Marks the write if its value is read after a leader was killed. That completes "put, kill, get". */
  recordRead(key: string, value: string, nodes: readonly NodeObservation[]): void {
    const write = this.writes.findLast((each) => each.key === key);
    if (!write?.killedLeader || write.value !== value) return;
    write.hasSurvived = true;
    const { index } = write;
    const leader = findLeader(nodes);
    const holders = nodes.flatMap(({ id, view }) => (view && view.commitIndex >= index ? id : []));
    write.survival ??= leader && { index, leader: leader.id, term: leader.view.term, holders };
  }
}
