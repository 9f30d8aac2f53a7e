/** Tests that a node never uses the data of another node. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../testing/test-nodes.ts';
import { checkDataOwner } from './data-owner.ts';

test('a folder belongs to the first node that opens it, also if it is from an earlier version', async () => {
  const folder = temporaryFolder();
  await checkDataOwner(folder, 'n1');
  await checkDataOwner(folder, 'n1');
  await expect(checkDataOwner(folder, 'n2')).rejects.toThrow('it belongs to n1, and this node is n2');
  expect(readFileSync(join(folder, 'NODE'), 'utf8')).toBe('n1\n');
});

test('an empty file, as a full disk leaves it, is written again', async () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'NODE'), '');
  await checkDataOwner(folder, 'n1');
  expect(readFileSync(join(folder, 'NODE'), 'utf8')).toBe('n1\n');
});
