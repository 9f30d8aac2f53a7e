/** Checks rule 6 of Figure 13 only when a transfer begins, so it removes entries that arrive between the parts. */
import { termAt } from '@weekend/raft';
import { changeReceiver } from '../../mutant-helpers.ts';

export const snapshots = changeReceiver({
  hasEverything: ({ log, commitIndex, receiving }, { lastIndex, lastTerm }) =>
    lastIndex <= commitIndex || (receiving?.lastIndex !== lastIndex && termAt(log, lastIndex) === lastTerm),
});
