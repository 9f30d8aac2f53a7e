/** A correct `onWritten`, for the tests that need a snapshot without the student's handler. */
import { entriesAfter, logAfter, type Snapshots } from '@weekend/raft';

export const compactLog: Snapshots['onWritten'] = (state, snapshot, world) => {
  state.log = logAfter(snapshot, entriesAfter(state.log, snapshot.lastIndex));
  state.snapshot = snapshot;
  world.save({ snapshot, log: state.log });
};
