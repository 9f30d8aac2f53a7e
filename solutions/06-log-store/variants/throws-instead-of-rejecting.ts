/** After `close`, `save` throws instead of returning a rejected promise. */
import { withOpenLog } from '../mutant-helpers.ts';

export const logStore = withOpenLog((log) => {
  let isClosed = false;
  return {
    save(changes) {
      if (isClosed) throw new Error('Cannot save: the log is closed');
      return log.save(changes);
    },
    close() {
      isClosed = true;
      return log.close();
    },
  };
});
