/** Syncs in a second batch, and ignores an error of this batch. */
import { withStore } from '../../mutant-helpers.ts';

export const logStore = withStore((store) => ({
  async batch(operations, options) {
    await store.batch(operations);
    await store.batch([], options).catch(() => {});
  },
}));
