/** Sorts the numbers of the parts as text, so part 10 comes before part 2. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onRestored(state, snapshot) {
    const chunks = [...snapshot.chunks.keys()].sort().map((i) => snapshot.chunks[i] ?? '');
    reference.onRestored(state, { ...snapshot, chunks });
  },
};
