/** The primary completes only the write that a confirmation names. If two confirmations are swapped, the two copies differ. */
import type { Consistency } from '@weekend/consistency';
import { consistency as confirmsEachWrite } from '../../variants/confirms-each-write.ts';

export const consistency: Consistency = {
  ...confirmsEachWrite,

  onReplicated(state, _from, { view, number }, world) {
    const write = state.pending.find((each) => each.number === number);
    if (view !== state.view.number || !write) return;
    state.pending = state.pending.filter((each) => each !== write);
    state.values[write.put.key] = write.put.value;
    state.applied += 1;
    world.send(write.client, { kind: 'Reply', id: write.put.id, value: null });
  },
};
