/** Tests which errors count as deliberate, and that a log store cannot change the suite's data. */
import { expect, test } from 'vitest';
import { isOwnError, Session } from './session.ts';

const recurse = (): number => recurse() + 1;

test.each([recurse, () => 'x'.repeat(2 ** 31)])('a limit of this engine counts as a refusal', async (act) => {
  const error = await (async () => act())().catch((thrown) => thrown);
  expect([error.name, isOwnError(error)]).toEqual(['RangeError', true]);
});

test.each([
  ['InternalError', 'too much recursion', true],
  ['RangeError', 'Record 3 is damaged.', true],
  ['TypeError', 'record is undefined', false],
  ['SyntaxError', 'Unexpected end of JSON input', false],
  ['ReferenceError', 'record is not defined', false],
])('%s: %s', (name, message, expected) => {
  expect(isOwnError(Object.assign(new Error(message), { name }))).toBe(expected);
});

test('save gets one copy of a reused object, with the content of the original', async () => {
  const [received, texts] = [new Set<object>(), [] as string[]];
  const save = async (changes: Record<string, unknown>) => {
    received.add(changes);
    texts.push(JSON.stringify(changes));
    (changes.peers as string[]).push('n9');
    changes.added = 1;
  };
  const session = new Session(
    { open: async () => ({ saved: {}, save, close: async () => {} }) },
    { durable: new Map() },
    0,
  );
  await session.open();
  const changes = { peers: ['n1'] };
  await session.saveOneByOne(changes, changes);
  expect([...texts, JSON.stringify(changes)]).toEqual(Array(3).fill('{"peers":["n1"]}'));
  expect(received.size).toBe(1);
});
