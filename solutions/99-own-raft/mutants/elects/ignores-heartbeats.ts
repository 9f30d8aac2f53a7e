/** A heartbeat does not restart the election timer, so followers replace a healthy leader. */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('AppendEntries', ({ handle }) => {
  handle({}, { setTimer: () => {} });
});
