import { expect, test } from 'vitest';
import { leader, logOf } from '../../test/test-node.ts';
import { electCopy } from './elect-copy.ts';

const createState = () => ({ role: leader(), log: logOf(1), commitIndex: 0, own: { table: {} }, other: {} });
type TestState = ReturnType<typeof createState>;

function elect(onElected: (copy: TestState) => void) {
  const state = createState();
  const copy = { ...state, role: leader() };
  electCopy({ replication: { onElected } } as never, copy as never, {} as never);
  expect(state.log).toEqual(createState().log);
  return { state, copy };
}

test('the copy shares an object that `onElected` changes in place, but not a field that it assigns', () => {
  const { state, copy } = elect((each) => {
    Object.assign(each.own.table, { n4: 0 });
    each.other = {};
  });
  expect(copy.own).toBe(state.own);
  expect(copy.other).not.toBe(state.other);
});

test('`commitIndex` and `nextIndex` do not count the entry that `onElected` has appended', () => {
  const { copy } = elect((state) => {
    state.commitIndex = state.log.push(...logOf(2));
    state.role.nextIndex.n4 = 3;
  });
  expect([copy.log.length, copy.commitIndex, copy.role.nextIndex]).toEqual([1, 0, { n4: 2 }]);
});
