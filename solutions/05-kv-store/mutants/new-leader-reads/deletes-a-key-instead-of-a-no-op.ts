/** A new leader deletes a key that seems unused, instead of appending a no-op. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onElected(_state, _world, propose) {
    propose({ kind: 'write', id: { session: null, seq: 1 }, write: { kind: 'delete', key: 'no-op' } });
  },
};
