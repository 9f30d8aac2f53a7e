import { expect, test } from 'vitest';
import { describeExecution } from './executed-lines.ts';

const timer = (node: string, ...lines: number[]) => ({
  ...({ kind: 'timer', at: 0, node, timer: 'tick' } as const),
  ...(lines.length > 0 && { calls: [{ number: 0, name: 'onTick', lines: { 'a.ts': lines }, printed: [] }] }),
});

test.each([
  ["ran the student's code", 1, [1, 0]],
  ['ran only the framework', 2, [0]],
  ["is at a node that never ran the student's code", 3, [1, 0]],
  ['is missing', null, [0]],
])('selects the lines for a deciding event that %s', (_, event, shown) => {
  const trace = [timer('n1', 1), timer('n2', 2), timer('n1'), timer('n3')];
  const report = { story: [], trace, event, mistake: { id: 'no-reply', values: { node: 'n1' } } };
  const { executed } = describeExecution('gossip', report, { 'a.ts': ['one', 'two'] });
  expect(executed?.map((step) => step.event)).toEqual(shown);
});
