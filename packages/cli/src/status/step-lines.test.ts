import { expect, test } from 'vitest';
import { markdownLines } from './step-lines.ts';

test('a table becomes a list, with the heading before each further cell', () => {
  const table = [
    '| `op` | effect | reply |',
    '|---|---|---|',
    '| `put` | **Replaces** the value | `Done` |',
    '| `get` | None | `Value` |',
  ];
  expect(markdownLines(`Send a reply:\n\n${table.join('\n')}\n\nA value is \`a | b\`.`)).toEqual([
    '  Send a reply:',
    '',
    '  - `put`',
    '    effect: Replaces the value',
    '    reply: `Done`',
    '  - `get`',
    '    effect: None',
    '    reply: `Value`',
    '',
    '  A value is `a | b`.',
  ]);
});
