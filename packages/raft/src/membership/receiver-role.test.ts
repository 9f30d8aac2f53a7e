import { expect, test } from 'vitest';
import { leader } from '../../test/test-node.ts';
import { createReceiverRole } from './receiver-role.ts';

test("a receiver gets a copy of the stage's fields, and none of the framework's tables", () => {
  const added = { lead: { first: 3 }, sent: { n40: 1, 'n4-b': 1, 'a.n4': 1 } };
  const tables = { nextIndex: { n4: 2 }, matchIndex: { n4: 1 }, nextChunk: { n4: { lastIndex: 1, chunk: 0 } } };
  const role = createReceiverRole({ ...leader(), ...tables, ...added }, 'n4');
  expect(role).toEqual({ ...leader(), ...added });
  expect(Reflect.get(role, 'lead')).not.toBe(added.lead);
});

test.each([
  [{ n2: null, n4: 1 }, { n2: null }],
  [{ 'n4:7': true }, {}],
  [{ rounds: [{ n4: 1, n2: 2 }] }, { rounds: [{ n2: 2 }] }],
  [undefined, undefined],
])('of %j, the receiver n4 gets %j', (sent, expected) => {
  const role = { ...leader(), isReady: true, sent };
  expect(createReceiverRole(role, 'n4')).toEqual({ ...role, sent: expected });
});

test.each([['n4'], [['n2', 'n4']], [{ 7: { peer: 'n4' } }]])('with a field %j, n4 gets no field', (names) => {
  const role = { ...leader(), names, indexes: [1, 2] };
  expect(createReceiverRole(role, 'n4')).toEqual(leader());
});
