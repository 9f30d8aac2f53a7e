/** A no-op counts as a change to the store. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as reference } from '../../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,
  apply(state, entry, index, world) {
    if (entry.command.kind === 'no-op') state.kv.machine.changedAt = index;
    reference.apply(state, entry, index, world);
  },
};
