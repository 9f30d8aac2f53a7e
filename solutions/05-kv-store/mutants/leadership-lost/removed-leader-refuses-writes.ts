/** A removed leader replies `not-leader` to its waiting writes. The next leader commits them, so a retry without a session runs twice. */
import { type KeyValue, membersAt } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onDeposed(state, world) {
    if (!membersAt(state).members.voters.includes(state.me))
      for (const { from, id } of state.kv.writes.splice(0))
        world.send(from, { kind: 'Reply', id, answer: { kind: 'not-leader', leader: null } });
    mainPath.onDeposed(state, world);
  },
};
