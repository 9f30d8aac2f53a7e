import { expect, test } from 'vitest';
import { AddressBook } from './address-book.ts';
import { versions } from './tags.ts';

const at = (port: number) => ({ host: '127.0.0.1', port, meta: new Uint8Array(), versions });

test.each([
  ['bob', 'zoe'],
  ['zoe', 'bob'],
])('an address belongs to its live member, if %s is learned before %s', (...names) => {
  const book = new AddressBook('me', at(1));
  for (const name of names) book.learn(name, 1, at(2));
  for (const status of ['suspect', 'dead', 'left'] as const)
    expect(
      book.nameOf(at(2), [
        { name: 'zoe', status },
        { name: 'bob', status: 'alive' },
      ]),
    ).toBe('bob');
  book.learn('zoe', 2, at(3));
  expect([2, 3, 4].map((port) => book.nameOf(at(port), []))).toEqual(['bob', 'zoe', '127.0.0.1:4']);
});
