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

test.each([
  ['an own design, for a copy of a message', 'own-raft', 3, [[5], [0, 'n2'], [2]]],
  ['an own design, for a message that no call sent', 'own-raft', 9, [[5], [2], [0]]],
  ['another stage', 'gossip', 3, [[5], [2], [0]]],
])('lists the call that sent the last message second, or keeps the order: %s', (_, stage, id, shown) => {
  const packet = { at: 0, from: 'n2', to: 'n1', message: { kind: 'Vote' } };
  const trace = [
    timer('n2', 1),
    { kind: 'send', id: 1, ...packet } as const,
    timer('n2', 2),
    { kind: 'duplicate', id: 2, copyOf: 1, ...packet } as const,
    { kind: 'duplicate', id: 3, copyOf: 2, ...packet } as const,
    { ...timer('n1', 3), kind: 'deliver', id, ...packet } as const,
  ];
  const { executed } = describeExecution(stage, { story: [], trace, event: 5 }, { 'a.ts': ['one', 'two', 'three'] });
  expect(executed?.map(({ event, sender }) => (sender ? [event, sender] : [event]))).toEqual(shown);
});
