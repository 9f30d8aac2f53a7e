/** Does not pad its keys with zeros, so the tenth record comes before the second one. */
import { keyOf, withStore } from '../../mutant-helpers.ts';

export const logStore = withStore((store) => ({
  batch: (operations, options) =>
    store.batch(
      operations.map((each) => ({ ...each, key: String(Number(each.key)) })),
      options,
    ),
  async *iterator(range) {
    let position = 0;
    for await (const [, value] of store.iterator(range)) yield [keyOf(position++), value];
  },
}));
