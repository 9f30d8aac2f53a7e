/** Keeps waiting after it steps down. When an entry of another term is committed in place of a write, it replies `not-leader`. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as waiting } from './keeps-waiting-as-a-follower.ts';

export const kvStore: KeyValue = {
  ...waiting,
  apply(state, entry, index, world) {
    const lost = state.kv.writes.filter((writer) => writer.index === index && writer.term !== entry.term);
    for (const { from, id } of lost)
      world.send(from, { kind: 'Reply', id, answer: { kind: 'not-leader', leader: null } });
    state.kv.writes = state.kv.writes.filter((writer) => !lost.includes(writer));
    waiting.apply(state, entry, index, world);
  },
};
