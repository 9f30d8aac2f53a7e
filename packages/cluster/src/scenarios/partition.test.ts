import { expect, test } from 'vitest';
import { judgeMinority } from './partition.ts';

test('the minority may acknowledge neither a write nor a consistent read', () => {
  expect(judgeMinority('n1', { hasWritten: false, hasRead: false })).toContain('gets no response');
  expect(() => judgeMinority('n1', { hasWritten: true, hasRead: false })).toThrow('A write was');
  expect(() => judgeMinority('n1', { hasWritten: false, hasRead: true })).toThrow('A consistent read was');
});
