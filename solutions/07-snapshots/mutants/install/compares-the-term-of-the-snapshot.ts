/** Takes the sender for an outdated leader if the snapshot ends in an earlier term. */
import { changeReceiver } from '../../mutant-helpers.ts';

export const snapshots = changeReceiver({
  isFromOutdatedLeader: ({ currentTerm }, { snapshot }) => snapshot.lastTerm < currentTerm,
});
