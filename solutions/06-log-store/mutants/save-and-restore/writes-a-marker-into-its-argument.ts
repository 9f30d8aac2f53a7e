/** Replaces `undefined` by a marker in the caller's object. The marker is also a valid value, which is then lost. */
import { withOpenLog } from '../../mutant-helpers.ts';

const marker = '__deleted__';

export const logStore = withOpenLog((log) => ({
  save(changes) {
    for (const [field, value] of Object.entries(changes))
      if (value === undefined) Object.assign(changes, { [field]: marker });
    const fields = Object.entries(changes).map(([field, value]) => [field, value === marker ? undefined : value]);
    return log.save(Object.fromEntries(fields));
  },
}));
