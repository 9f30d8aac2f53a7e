/** Remembers the pages' confirmed writes to one cluster, for the guide's "put, kill, get". */
import { type LoadedCode, listOwnModules } from '@weekend/cluster/config/loaded-files';
import { findLeader, type NodeObservation } from '@weekend/cluster/status/cluster-status';
import { tryRead } from '@weekend/system/files/atomic-file';
import type { ConfirmedWrite } from '@weekend/workbench/server';
import { hashText } from '@weekend/workshop/workspace/read-work';

const maxWrites = 25;

/** Identifies the current version of the student's files that a cluster loads. */
export const hashOwnFiles = (code: LoadedCode): string =>
  hashText(JSON.stringify(listOwnModules(code).map((file) => tryRead(file))));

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
