/** Limits the entries of a message to 2,000 bytes, without an exception for the first one. So a long value is never sent. */
import { type Functions, withWorld } from '../../mutant-helpers.ts';

export const ownRaft: Functions = withWorld((world) => ({
  send(to, message) {
    if (message.kind !== 'AppendEntries') return world.send(to, message);
    const entries = message.entries.filter((_, i, all) => JSON.stringify(all.slice(0, i + 1)).length <= 2_000);
    return world.send(to, { ...message, entries });
  },
}));
