/** Does not remember a put that finds its own value, so its retry can overwrite a later write. */
import { type KeyValue, sorted } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state, entry, index, world) {
    const { command } = entry;
    const { machine } = state.kv;
    const sessions = [...machine.sessions];
    const write = command.kind === 'write' ? command.write : undefined;
    const isEqual = write?.kind === 'put' && sorted.find(machine.pairs, write.key)?.value === write.value;
    mainPath.apply(state, entry, index, world);
    if (isEqual) machine.sessions = sessions;
  },
};
