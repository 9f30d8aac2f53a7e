/** Reads each chunk with `JSON.parse` before `machineOf` joins them. So the chunks must stay JSON, also with large values. */
import type { Snapshot, Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../snapshots.ts';

const parsed = (snapshot: Snapshot): Snapshot => ({
  ...snapshot,
  chunks: snapshot.chunks.map((chunk) => JSON.stringify(JSON.parse(chunk))),
});

export const snapshots: Snapshots = {
  ...reference,
  onWritten: (state, snapshot, world) => reference.onWritten(state, parsed(snapshot), world),
  onRestored: (state, snapshot) => reference.onRestored(state, parsed(snapshot)),
};
