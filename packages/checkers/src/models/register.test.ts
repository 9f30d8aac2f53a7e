import { expect, test } from 'vitest';
import { keyedRegisterModel, registerModel, type Value } from './register.ts';

test.each<[Value, string]>([
  ['5', '"5"'],
  ['null', '"null"'],
  ['', '""'],
  ['a\nb', '"a\\nb"'],
  [5, '5'],
  [null, 'null'],
  [true, 'true'],
  [2n ** 60n, '1152921504606846976'],
  [Number.POSITIVE_INFINITY, 'Infinity'],
])('each operation shows the value %o as %s', (value, shown) => {
  expect([
    registerModel.describe?.({ kind: 'read' }, value),
    registerModel.describe?.({ kind: 'cas', from: value, to: value }, true),
    keyedRegisterModel.describe?.({ kind: 'write', key: 'x', value }, null),
  ]).toEqual([`read → ${shown}`, `cas ${shown} to ${shown} → done`, `x: write ${shown}`]);
});
