/** Loses the key `__proto__` inside a value, like a copy that assigns each key to a new object. */
import { withOpenLog } from '../../mutant-helpers.ts';

export const logStore = withOpenLog((log) => ({
  saved: JSON.parse(JSON.stringify(log.saved), (key, value) => (key === '__proto__' ? undefined : value)),
}));
