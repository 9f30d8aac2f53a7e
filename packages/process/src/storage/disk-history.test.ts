/** Tests that empty disks and old copies are detected, and that a good disk never is. */
import { expect, test } from 'vitest';
import { mapStore } from '../../test/map-store.ts';
import { DiskHistory, type DiskPosition, LostDiskError, parseDiskPosition } from './disk-history.ts';

type Disk = Map<string, string>;
const start = (disk: Disk = new Map()): Promise<DiskHistory> => DiskHistory.open('n1', mapStore(disk));

test('a disk contains the positions of all its runs', async () => {
  const disk: Disk = new Map();
  const announced: DiskPosition[] = [];
  for (let run = 0; run < 40; run++) {
    const history = await start(disk);
    await history.checkpoint(run % 2);
    announced.push(history.position);
    expect(announced.every((position) => history.check('n2', position))).toBe(true);
  }
});

test('an empty disk is detected, and stays refused after a restart without the witness', async () => {
  const disk: Disk = new Map();
  const empty = await start(disk);
  expect(empty.check('n2', (await start()).position)).toBe(false);
  expect(empty.check('n3', null)).toBe(false);
  expect(await empty.failed).toBeInstanceOf(LostDiskError);
  await empty.flush();
  await expect(start(disk)).rejects.toThrow('cluster replace n1');
});

test.for(['running', 'stopped'])('a copy of a %s node is detected, also after it has run alone', async (state) => {
  const disk: Disk = new Map();
  let original = await start(disk);
  const copy = new Map(disk);
  if (state === 'stopped') original = await start(disk);
  else await original.checkpoint(1);
  for (let run = 0; run < 3; run++) await (await start(copy)).checkpoint(5);
  expect((await start(copy)).check('n2', original.position)).toBe(false);
});

test('a folder of an earlier release keeps its generation, and the folder that it has replaced cannot return', async () => {
  const runs = [{ generation: 1, run: 1, runId: 'a', step: 0 }];
  const replacement = await start(new Map([['\x7fdisk/0', JSON.stringify({ revision: 0, runs, peers: [] })]]));
  const old = await start();
  expect(replacement.check('n2', old.position)).toBe(true);
  expect(old.check('n2', replacement.position)).toBe(false);
});

test('a node remembers each folder of a peer, so that an empty folder does not hide an old copy', async () => {
  const history = await start();
  const [first, second] = [(await start()).position, (await start()).position];
  history.remember('n2', 'a', first);
  history.remember('n2', 'b', second);
  expect(['a', 'b', ''].map((folder) => history.positionOf('n2', folder))).toEqual([first, second, null]);
});

test('a torn write loses neither an announced position nor a peer', async () => {
  const disk: Disk = new Map();
  const history = await start(disk);
  const peer = (await start()).position;
  history.remember('n2', 'a', peer);
  await history.checkpoint(1);
  const before = new Map(disk);
  const writing = history.checkpoint(2);
  const announced = history.position;
  await writing;
  for (const [key, value] of disk) if (value !== before.get(key)) disk.set(key, value.slice(0, -3));
  const restarted = await start(disk);
  expect([restarted.check('n2', announced), restarted.positionOf('n2', 'a')]).toEqual([true, peer]);
});

test('an idle node writes nothing', async () => {
  const disk: Disk = new Map();
  const history = await start(disk);
  const before = new Map(disk);
  await history.checkpoint(0);
  expect(disk).toEqual(before);
});

test('a position with any invalid field is refused', async () => {
  const { position } = await start();
  expect(parseDiskPosition(position)).toEqual(position);
  for (const field of Object.keys(position))
    for (const value of [undefined, null, 0.5, {}, 'x'.repeat(65)])
      expect(parseDiskPosition({ ...position, [field]: value })).toBeNull();
});
