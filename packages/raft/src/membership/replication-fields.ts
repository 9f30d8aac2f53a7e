/** Finds the fields that stage 04 adds to the state. They describe the voters, so a learner needs its own version of them. */
import type { Replication } from '../stages.ts';
import type { State } from '../state.ts';

/** The framework adds these fields while the stage sends a message. */
const fieldsOfSends: readonly string[] = ['largeSends', 'chunksSent'] satisfies (keyof State)[];

/** Returns the same stage, but each handler lists its new fields in `state.replicationFields`. */
export const notingFields = (stage: Replication): Replication => ({
  onElected: (...args) => noteNewFields(args[0], () => stage.onElected(...args)),
  onCommand: (...args) => noteNewFields(args[0], () => stage.onCommand(...args)),
  sendEntries: (...args) => noteNewFields(args[0], () => stage.sendEntries(...args)),
  onAppendEntries: (...args) => noteNewFields(args[0], () => stage.onAppendEntries(...args)),
  onAppendEntriesReply: (...args) => noteNewFields(args[0], () => stage.onAppendEntriesReply(...args)),
});

function noteNewFields<Result>(state: State, handle: () => Result): Result {
  const before = Object.keys(state);
  const result = handle();
  // Compares the position first, because almost no call adds a field.
  const added = Object.keys(state).filter(
    (field, i) => field !== before[i] && !before.includes(field) && !fieldsOfSends.includes(field),
  );
  if (added.length > 0) state.replicationFields = [...new Set(added.concat(state.replicationFields ?? []))].sort();
  return result;
}
