/** Takes snapshots at the longest interval that the task allows. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  take: (state) => reference.take({ ...state, compactAfter: 2 * state.compactAfter }),
};
