/** A put also removes the tombstones of longer keys that begin with its key. */
import type { KeyValue } from '@weekend/raft';
import { afterWrite } from '../../mutant-helpers.ts';

export const kvStore: KeyValue = afterWrite((machine, write, index) => {
  if (write.kind === 'put' && machine.changedAt === index)
    machine.graves = machine.graves.filter(({ key }) => !key.startsWith(write.key));
});
