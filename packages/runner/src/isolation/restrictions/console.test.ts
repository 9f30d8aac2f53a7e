/** Tests what the console of a stage prints. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { format } from 'node:util';
import { root } from '@weekend/system/paths';
import { expect, test } from 'vitest';
import { createConsole } from './console.ts';

test('prints failed assertions, counts and labels, but no duration', () => {
  const lines: string[] = [];
  const own = createConsole(
    (...args) => lines.push(format(...args)),
    () => {},
  ) as unknown as Console;
  own.assert(true, 'hidden');
  own.assert(false, 'term %d', 3);
  own.assert(false);
  own.count('a');
  own.count('a');
  own.countReset('a');
  own.count('a');
  own.group();
  own.group('votes');
  own.time('b');
  own.timeEnd('b');
  expect(lines).toEqual(['Assertion failed: term 3', 'Assertion failed', 'a: 1', 'a: 2', 'a: 1', 'votes', 'b: -']);
});

test.for([
  [{ depth: null }, Number.POSITIVE_INFINITY],
  [{ depth: 0 }, 0],
  [{ colors: true }, 2],
  [undefined, 2],
  [null, 2],
])('dir with the options %j prints only its value, with depth %d', ([options, depth]) => {
  const calls: unknown[][] = [];
  const record = (...args: unknown[]): void => void calls.push(args);
  createConsole(record, record).dir?.({ term: 1 }, options);
  expect(calls).toEqual([[{ term: 1 }, depth]]);
});

test('has exactly the methods that its type declares', () => {
  const declared = readFileSync(join(root, 'exercises/console.d.ts'), 'utf8').match(/(?<=')\w+(?=')/g);
  expect(
    Object.keys(
      createConsole(
        () => {},
        () => {},
      ),
    ).sort(),
  ).toEqual(declared?.sort());
});
