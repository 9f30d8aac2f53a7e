/** Confirms a waiting put when it steps down, if its store has that value. But the next leader may have changed the key. */
import { type KeyValue, sorted } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onDeposed(state, world) {
    state.kv.writes = state.kv.writes.filter(({ from, id, index }) => {
      const command = state.log[index - 1]?.command;
      if (command?.kind !== 'write' || command.write.kind !== 'put') return true;
      if (sorted.find(state.kv.machine.pairs, command.write.key)?.value !== command.write.value) return true;
      world.send(from, { kind: 'Reply', id, answer: { kind: 'written', done: true, index } });
      return false;
    });
    mainPath.onDeposed(state, world);
  },
};
