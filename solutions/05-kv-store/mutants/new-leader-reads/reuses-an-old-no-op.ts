/** A new leader appends no entry if its log ends with the no-op of an older term. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as reference } from '../../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,
  onElected(state, world, propose) {
    if (state.log.at(-1)?.command.kind !== 'no-op') reference.onElected(state, world, propose);
  },
};
