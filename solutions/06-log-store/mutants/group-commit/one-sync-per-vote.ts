/** Uses an additional sync for each save that contains a vote. */
import { withOpenLog } from '../../mutant-helpers.ts';

export const logStore = withOpenLog((log, store) => ({
  save: (changes) =>
    'votedFor' in changes ? log.save(changes).then(() => store.batch([], { sync: true })) : log.save(changes),
}));
