import { expect, test } from 'vitest';
import type { NodeObservation, NodeStatus } from '../status/cluster-status.ts';
import { isKnownEmpty } from './may-have-keys.ts';

const empty = { isEmpty: true } as const;

test.each<[string, boolean, (Partial<NodeStatus> | undefined)[]]>([
  ['empty nodes', true, [empty, empty, empty]],
  ['an empty majority', true, [empty, empty, undefined]],
  ['an empty minority', false, [empty, undefined, undefined]],
  ['an empty half', false, [empty, undefined]],
  ['stopped nodes', false, [undefined, undefined, undefined]],
  ['one node with a write', false, [empty, empty, {}]],
  ['a majority with an emptied folder', false, [empty, { ...empty, member: 'none' }, undefined]],
])('%s: %s', (_name, expected, views) => {
  expect(isKnownEmpty(views.map((view) => ({ view }) as NodeObservation))).toBe(expected);
});
