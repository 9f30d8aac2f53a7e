/** A save without changes succeeds at once, even after `close`. */
import { withOpenLog } from '../../mutant-helpers.ts';

export const logStore = withOpenLog((log) => ({
  save: (changes) => (Object.keys(changes).length === 0 ? Promise.resolve() : log.save(changes)),
}));
