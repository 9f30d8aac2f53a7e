/** A command for tests that only need some log entries. */
import type { Command } from '../src/kv/client-messages.ts';

export const put = (value: string): Command => ({
  kind: 'write',
  id: { session: null, seq: 1 },
  write: { kind: 'put', key: 'k', value, flags: 0 },
});
