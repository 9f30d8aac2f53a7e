/** Safe. Appends a no-op before its first message. */
import { lastTerm, type Replication, type State } from '@weekend/raft';
import { logReplication as mainPath } from '../main-path.ts';

type WithFlag = State['role'] & { needsNoOp?: boolean };

export const logReplication: Replication = {
  ...mainPath,

  onElected(state, world) {
    if (lastTerm(state.log) !== state.currentTerm) (state.role as WithFlag).needsNoOp = true;
    mainPath.onElected(state, world);
  },

  sendEntries(state, peer, world) {
    const role = state.role as WithFlag;
    if (role.needsNoOp) {
      role.needsNoOp = false;
      mainPath.onCommand(state, { kind: 'no-op' }, world);
    }
    mainPath.sendEntries(state, peer, world);
  },
};
