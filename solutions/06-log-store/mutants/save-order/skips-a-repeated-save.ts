/** Skips a save that equals a waiting one, even if another save lies between them. */
import type { LogStore } from '@weekend/log-store';
import { logStore as reference } from '../../log-store.ts';

export const logStore: LogStore = {
  ...reference,
  async open(store) {
    const log = await reference.open(store);
    const waiting = new Map<string, Promise<void>>();
    return {
      ...log,
      save(changes) {
        const text = JSON.stringify(Object.entries(changes));
        const saving = waiting.get(text) ?? log.save(changes).finally(() => waiting.delete(text));
        waiting.set(text, saving);
        return saving;
      },
    };
  },
};
