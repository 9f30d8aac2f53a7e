import { expect, test } from 'vitest';
import { findResetValues, swapValues } from './own-values.ts';

const createOwn = () => ({ majority: 3, none: null, table: { n2: 5 } as Record<string, number>, list: ['n2', 'n3'] });
type Own = ReturnType<typeof createOwn>;

test.each<[string, (own: Own) => unknown]>([
  ['replaces a table', (own) => Object.assign(own, { table: { n4: 0 } })],
  ['changes a number', (own) => Object.assign(own, { majority: 2 })],
  ['empties a table and fills it', (own) => delete own.table.n2 && Object.assign(own.table, { n4: 0 })],
  ['empties a list and fills it', (own) => own.list.splice(0, 2, 'n4')],
  ['deletes a field', (own) => Reflect.deleteProperty(own, 'none')],
  [
    'deletes a field and changes a table',
    (own) => Reflect.deleteProperty(own, 'none') && Object.assign(own.table, { n2: 0 }),
  ],
])('the leader and the learner each keep their values if `onElected` %s', (_, elect) => {
  const [state, elected] = [{ own: createOwn() }, createOwn()];
  elect(elected);
  const ofLeader = findResetValues(state as never, 'n4', () => elect(state.own));
  const ofLearner = swapValues(state as never, ofLeader);
  expect(state.own).toStrictEqual(createOwn());
  swapValues(state as never, JSON.parse(JSON.stringify(ofLearner)));
  expect(state.own).toStrictEqual(elected);
});

test('a new table is not shared, even if its content is equal', () => {
  const state = { own: { table: {} } };
  const found = findResetValues(state as never, 'n4', () => Object.assign(state.own, { table: {} }));
  expect(found).toEqual([{ path: ['own', 'table'], value: {} }]);
});

test("new keys, the learner's key and the log stay shared", () => {
  const state = { own: { n4: 1 }, log: [1] };
  const elect = () => [Object.assign(state.own, { n4: 2, added: 1 }), state.log.pop()];
  expect(findResetValues(state as never, 'n4', elect)).toEqual([]);
});

test('a value that the leader has deleted stays deleted', () => {
  const state = { own: {} };
  const values = [
    { path: ['own', 'a'], value: 1 },
    { path: ['gone', 'b', 'c'], value: 2 },
  ];
  const ofLeader = swapValues(state as never, values);
  expect([ofLeader[0], state]).toStrictEqual([{ path: ['own', 'a'] }, { own: { a: 1 } }]);
  expect([swapValues(state as never, ofLeader), state]).toStrictEqual([values, { own: {} }]);
});
