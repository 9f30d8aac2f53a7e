/** Applies a no-op as if it were a client's command. */
import type { KeyValue } from '@weekend/raft';
import { changeApply } from '../../mutant-helpers.ts';

export const kvStore: KeyValue = changeApply((command) =>
  command.kind === 'write'
    ? command
    : { kind: 'write', id: { session: null, seq: 1 }, write: { kind: 'put', key: 'undefined', value: '', flags: 0 } },
);
