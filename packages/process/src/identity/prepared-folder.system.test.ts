/** Tests how a node takes the id that a command has prepared for its folder. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { mapStore } from '../../testing/map-store.ts';
import { spyOnFiles } from '../../testing/spy-on-files.ts';
import { temporaryFolder } from '../../testing/test-nodes.ts';
import { readRecord } from './folder-record.ts';
import { importPreparedRecord, isPrepared, prepareFolders } from './prepared-folder.ts';

test('each folder gets its id once, and a later file does not replace it', async () => {
  const root = temporaryFolder();
  const dataOf = (id: string) => join(root, id, 'data');
  const founding = await prepareFolders(['n1', 'n2', 'n3'], ['n2', 'n1'], dataOf);
  expect(founding).toMatchObject({ voters: ['n1', 'n2'], absent: [] });
  const [store, emptied] = [mapStore(), mapStore()];
  await importPreparedRecord(dataOf('n1'), store);
  await importPreparedRecord(dataOf('n1'), emptied);
  cpSync(dataOf('n2'), dataOf('n1'), { recursive: true });
  await importPreparedRecord(dataOf('n1'), store);
  expect([await readRecord(store), await readRecord(emptied)]).toEqual([
    { folder: founding.folders.n1, founding },
    undefined,
  ]);
  expect(isPrepared(dataOf('n1'))).toBe(false);
});

test('the file is synced, and stays until the database has the id', async () => {
  const [data, store] = [temporaryFolder(), mapStore()];
  const writeFile = spyOnFiles('writeFile');
  await prepareFolders(['n1'], ['n1'], () => data);
  expect(writeFile).toHaveBeenCalledWith(join(data, 'PREPARED.new'), expect.anything(), { flush: true });
  vi.spyOn(store, 'batch').mockRejectedValue(new Error('disk full'));
  await expect(importPreparedRecord(data, store)).rejects.toThrow('disk full');
  expect(isPrepared(data)).toBe(true);
});
