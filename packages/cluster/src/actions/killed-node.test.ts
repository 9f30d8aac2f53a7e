import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { hasKilledNode, recordKill } from './killed-node.ts';

test('a kill still counts after the node has started again, or after all nodes have stopped', () => {
  const folder = mkdtempSync(join(tmpdir(), 'weekend-killed-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  expect(hasKilledNode(folder, ['running', 'running'])).toBe(false);
  expect(hasKilledNode(folder, ['stopped', 'stopped'])).toBe(false);
  expect(hasKilledNode(folder, ['running', 'stopped'])).toBe(true);
  recordKill(folder);
  expect(hasKilledNode(folder, ['running', 'running'])).toBe(true);
  expect(hasKilledNode(folder, ['stopped', 'stopped'])).toBe(true);
});
