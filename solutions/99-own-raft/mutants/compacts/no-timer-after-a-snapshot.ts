/** A follower stops its election timer while it installs a snapshot, and only the next heartbeat starts it again. */
import { ownRaft as correct, type Functions } from '../../variants/compacts-its-log.ts';

export const ownRaft: Functions = {
  ...correct,
  onMessage(state, from, message, world) {
    const { snapshot } = state;
    correct.onMessage(state, from, message, world);
    if (message.kind === 'InstallSnapshot' && state.snapshot !== snapshot) world.clearTimer('election');
  },
};
