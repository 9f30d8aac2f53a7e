import { expect, test } from 'vitest';
import { leader, logOf } from '../../test/test-node.ts';
import { electCopy } from './elect-copy.ts';

const createState = () => ({ role: leader(), log: logOf(1), commitIndex: 0, own: { table: {} }, other: {} });
type TestState = ReturnType<typeof createState>;

function elect(onElected: (copy: TestState) => void) {
  const state = createState();
  const copy = { ...state };
  electCopy({ replication: { onElected } } as never, copy as never, {} as never);
  expect(state).toEqual(createState());
  return { state, copy };
}

test.each<[string, (copy: TestState) => void]>([
  ['replaces it by an equal object', (copy) => Object.assign(copy, { own: { table: {} } })],
  ['replaces a part by an equal object', (copy) => Object.assign(copy.own, { table: {} })],
  ['adds a value', (copy) => Object.assign(copy.own.table, { n4: 0 })],
  ['deletes a part', (copy) => Reflect.deleteProperty(copy.own, 'table')],
])('the copy gets its own version of a field if `onElected` %s', (_, onElected) => {
  const { state, copy } = elect(onElected);
  expect(copy.own.table).not.toBe(state.own.table);
  expect(copy.other).toBe(state.other);
});

test('no index counts the entry that `onElected` has appended', () => {
  const { copy } = elect((state) => {
    state.commitIndex = state.log.push(...logOf(2));
    state.role.nextIndex.n4 = 3;
  });
  expect([copy.log.length, copy.commitIndex, copy.role.nextIndex]).toEqual([1, 0, { n4: 2 }]);
});
