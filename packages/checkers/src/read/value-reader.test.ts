import { expect, test } from 'vitest';
import { type Notation, ValueReader } from './value-reader.ts';

const valuesOf = (text: string, notation: Notation): unknown[] => {
  const reader = new ValueReader(text, notation);
  const values: unknown[] = [];
  while (reader.peek() !== '') values.push(reader.value());
  return values;
};

test.each<[string, unknown[]]>([
  ['nil true false', [null, true, false]],
  ['1 -2 +3 4N 1.5M 2e3', [1, -2, 3, 4, 1.5, 2000]],
  ['1700000000000000040 9007199254740993N', [1700000000000000040n, 9007199254740993n]],
  [':a "a" b/c 1/2 -', [':a', 'a', 'b/c', '1/2', '-']],
  ['[1, 2] (3) #{4} {:a 1 "b" 2}', [[1, 2], [3], [4], { a: 1, b: 2 }]],
  ['1 ; two\n 3 #_ 4 #_[5 6] 7', [1, 3, 7]],
  ['#inst "2026" #jepsen.Op{:a 1} ##Inf #"a+" \\( \\newline', ['2026', { a: 1 }, Infinity, 'a+', '\\(', '\\newline']],
  ['"a\\"b\\\\" "c\nd" "\\u0041"', ['a"b\\', 'c\nd', 'A']],
])('reads the EDN %j', (text, values) => {
  expect(valuesOf(text, 'edn')).toEqual(values);
});

test.each<[string, unknown[]]>([
  ['{"a": [1, 2.5, null, {}], "b": "\\u00e9\\n"} 3', [{ a: [1, 2.5, null, {}], b: 'é\n' }, 3]],
  ['1700000000000000040', [1700000000000000040n]],
  ['{"__proto__": 1}', [JSON.parse('{"__proto__": 1}')]],
])('reads the JSON %j', (text, values) => {
  expect(valuesOf(text, 'json')).toEqual(values);
});

test.each<[Notation, string, string]>([
  ['edn', '[1\n2', 'Line 2: the text ends before the `[` of line 1 is closed'],
  ['edn', '{:a 1\n:b}', 'Line 2: the key ":b" has no value'],
  ['edn', '"a', 'Line 1: a string is not closed'],
  ['edn', '\n[1)', 'Line 2: found `)` where a value is expected'],
  ['json', '{"a":, "b": 1}', 'Line 1: found `:` where a value is expected'],
  ['json', '{"a": nul}', '`nul` is not a value of JSON'],
])('refuses the %s %j', (notation, text, message) => {
  expect(() => valuesOf(text, notation)).toThrow(message);
});

test('refuses values that are nested too deeply', () => {
  expect(() => valuesOf('['.repeat(100_000), 'edn')).toThrow('more than 1000 levels deep');
});
