/** Confirms a retry at once if an entry of an older term has its id. That entry can still be lost (§5.4.2). */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onRequest(state, from, request, world, propose) {
    const { id } = request;
    const index =
      1 +
      state.log.findIndex(
        ({ term, command }) =>
          term < state.currentTerm &&
          command.kind === 'write' &&
          command.id.session === id.session &&
          command.id.seq === id.seq,
      );
    if (state.role.kind === 'leader' && id.session !== null && index > state.lastApplied)
      world.send(from, { kind: 'Reply', id, answer: { kind: 'written', done: true, index } });
    else mainPath.onRequest(state, from, request, world, propose);
  },
};
