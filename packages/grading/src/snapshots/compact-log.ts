/** A correct `onWritten` and `onRestored`, for the tests that need a snapshot without the student's handlers. */
import { entriesAfter, logAfter, machineOf, type Snapshots } from '@weekend/raft';

export const compactLog: Snapshots['onWritten'] = (state, snapshot, world) => {
  state.log = logAfter(snapshot, entriesAfter(state.log, snapshot.lastIndex));
  state.snapshot = snapshot;
  world.save({ snapshot, log: state.log });
};

export const restoreSnapshot: Snapshots['onRestored'] = (state, { lastIndex, chunks }) => {
  state.kv.machine = machineOf(chunks);
  Object.assign(state, { commitIndex: lastIndex, lastApplied: lastIndex });
};
