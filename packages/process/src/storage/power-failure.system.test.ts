/** Tests that a folder opens if it has lost only unsynced deletions, and is refused if it has lost a synced batch. */
import { cpSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { expect, onTestFinished, test, vi } from 'vitest';
import { temporaryFolder } from '../../testing/test-nodes.ts';
import { LevelStore } from './level-store.ts';

const open = (folder: string): Promise<LevelStore> => LevelStore.open(folder, { syncs: 0 });
const logOf = (folder: string): string => join(folder, readdirSync(folder).find((name) => name.endsWith('.log')) ?? '');
const put = (key: string) => ({ type: 'put' as const, key, value: 'v'.repeat(100) });

/** Writes 50 keys that stay, then deletes many others. Returns the length of the log after each of these batches. */
async function createFolder(): Promise<{ folder: string; ends: number[]; store: LevelStore }> {
  const batch = vi.spyOn(ClassicLevel.prototype, 'batch');
  onTestFinished(() => batch.mockRestore());
  const folder = temporaryFolder();
  const store = await open(folder);
  await store.batch(Array.from({ length: 500 }, (_, i) => put(`old/${i}/${'x'.repeat(100)}`)));
  const ends: number[] = [];
  for (let i = 0; i < 50; i++) {
    await store.batch([put(`kept/${i}`)]);
    ends.push(statSync(logOf(folder)).size);
  }
  // A folder of format 5 can end with such unsynced deletions.
  await (batch.mock.contexts.at(-1) as ClassicLevel).clear({ gte: 'old/', lt: 'old0' });
  return { folder, ends, store };
}

async function countKeysAfter(folder: string, change: (log: Buffer) => Buffer): Promise<number> {
  const copy = temporaryFolder();
  cpSync(folder, copy, { recursive: true });
  writeFileSync(logOf(copy), change(readFileSync(logOf(copy))));
  const store = await open(copy);
  let count = 0;
  for await (const _ of store.iterator({ gte: 'kept/', lt: 'kept0' })) count++;
  await store.close();
  return count;
}

const nextSector = (at = 0): number => 512 * Math.ceil(at / 512);

test.for([false, true])('lost sectors of deletions are harmless (unfinished sync after them: %s)', async (hasSync) => {
  const { folder, ends, store } = await createFolder();
  const end = statSync(logOf(folder)).size;
  if (hasSync) await store.batch([put('unacknowledged')]);
  await store.close();
  if (hasSync) rmSync(join(folder, 'SYNCED'));
  for (let at = nextSector(ends.at(-1)); at + 512 < end; at += 13 * 512)
    expect(await countKeysAfter(folder, (log) => log.fill(0, at, at + 512))).toBe(50);
});

test('a log that has lost synced batches is refused', async () => {
  const { folder, ends, store } = await createFolder();
  await store.close();
  const changes = [0, 4096, ends[10], nextSector(ends[30]), ends[48]].flatMap((at = 0) => [
    (log: Buffer) => log.subarray(0, at),
    (log: Buffer) => log.fill(0, at),
    (log: Buffer) => log.fill(0, at, nextSector(at + 512)),
  ]);
  for (const change of changes) await expect(countKeysAfter(folder, change)).rejects.toThrow('it is damaged');
});

test('a folder of an earlier release, without the file SYNCED, is refused if synced records are zeroed', async () => {
  const { folder, ends, store } = await createFolder();
  await store.close();
  rmSync(join(folder, 'SYNCED'));
  await expect(countKeysAfter(folder, (log) => log.fill(0, Number(ends[10]) + 50))).rejects.toThrow('it is damaged');
});
