import { expect, test } from 'vitest';
import type { NodeStatus } from './cluster-status.ts';
import { describeUsage } from './usage-note.ts';

const limits = { quotaBytes: 100e6, maxKeys: 250_000, freeDiskBytes: 1e9, requiredDiskBytes: 40e6 };
const noteOf = (fields: Partial<NodeStatus>): string =>
  describeUsage(fields as NodeStatus)
    .join(' ')
    .trim();

test('the status names the fuller limit from 1 % on', () => {
  expect(noteOf({ ...limits, storeBytes: 1.5e6, keys: 3 })).toBe(
    'The store is 1 % full: 1.5 of 100 MB, 3 of 250000 keys.',
  );
  expect(noteOf({ ...limits, storeBytes: 20e6, keys: 125_000 })).toContain('50 % full');
  expect([noteOf({ ...limits, storeBytes: 0.9e6, keys: 3 }), noteOf({})]).toEqual(['', '']);
});

test('the status warns before the disk is full', () => {
  expect(noteOf({ ...limits, freeDiskBytes: 79e6 })).toContain('79 MB free. Below 40 MB');
  expect(noteOf({ ...limits, freeDiskBytes: 80e6 })).toBe('');
});

test('the status names the heap for a quota that the leader has lowered', () => {
  expect(noteOf({ ...limits, requiredHeapMb: 20_000 })).toMatch(/to 100 MB.* NODE_OPTIONS=--max-old-space-size=20000/);
});

test('the status names the container if the quota is lower than requested, although the heap has room', () => {
  expect(describeUsage(limits as NodeStatus, 101).join(' ')).toMatch(/to 100 MB.*container/);
  expect(describeUsage(limits as NodeStatus, 100)).toEqual([]);
});
