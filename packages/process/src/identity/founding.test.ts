/** Tests when a blank folder founds or learns its cluster, and what a node does about nodes of another cluster. */
import type { OrderedStore } from '@weekend/log-store';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { mapStore } from '../../testing/map-store.ts';
import { founding, openFolder, openRecord } from '../../testing/test-identity.ts';
import { foundingDelay } from '../network/limits.ts';
import type { Announcement } from './announcement.ts';
import type { IdentityOptions } from './identity.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);
const supporter = (folder: string, founder = 'n1'): Announcement => ({
  folder,
  support: { voters: 'n1,n2,n3', founder },
});

/** Starts a blank node. `announced` receives each of its announcements. */
async function start(flags: Partial<IdentityOptions> = {}, store: OrderedStore = mapStore()) {
  const { identity, disk } = await openFolder(flags, store);
  const announced: Announcement[] = [];
  identity.start(() => announced.push(identity.announcement));
  return { identity, disk, announced };
}

test('a node that all others support founds at once, and announces the cluster only after it has saved it', async () => {
  const store = mapStore();
  const { identity, announced } = await start({}, store);
  const { folder } = identity;
  identity.hear('n2', supporter('b'));
  identity.hear('n3', supporter('c'));
  expect(announced).toEqual([{ folder }, supporter(folder)]);
  await pass();
  const expected = {
    ...founding,
    cluster: expect.stringMatching(/^\w{16}$/),
    folders: { n1: folder, n2: 'b', n3: 'c' },
  };
  expect(announced.slice(2)).toEqual([{ folder, founding: expected }]);
  identity.hear('n2', { folder: 'b', founding });
  await pass(foundingDelay);
  expect(announced).toHaveLength(3);
  const restarted = await start({ peers: {} }, store);
  await pass(foundingDelay);
  expect(restarted.announced).toEqual(announced.slice(2));
});

test('a majority founds after a delay, which begins again when the majority was lost', async () => {
  const { identity } = await start();
  identity.hear('n2', supporter('b'));
  await pass(foundingDelay - 1);
  identity.hear('n2', undefined);
  identity.hear('n3', undefined);
  identity.hear('n2', supporter('b'));
  await pass(foundingDelay - 1);
  identity.hear('n2', supporter('b'));
  expect([identity.founding, vi.getTimerCount()]).toEqual([undefined, 1]);
  await pass(1);
  expect(identity.founding).toMatchObject({
    folders: { n2: 'b', n3: expect.stringMatching(/^\w{16}$/) },
    absent: ['n3'],
  });
});

test.each<[string, Partial<IdentityOptions>, string[], boolean]>([
  ['a minority', {}, [], false],
  ['a majority with --first-start all', { isStrictStart: true }, ['n2'], false],
  ['all nodes with --first-start all', { isStrictStart: true }, ['n2', 'n3'], true],
  ['a node that is no voter', { id: 'n4', peers: {}, voters: ['n1', 'n2', 'n3'] }, ['n1', 'n2', 'n3'], false],
  ['one of three voters, without peers in its flags', { peers: {}, voters: ['n1', 'n2', 'n3'] }, [], false],
  ['the only voter, whose flags name other nodes', { voters: ['n1'] }, [], false],
])('the first start of %s', async (_name, flags, supporters, founds) => {
  const { identity } = await start(flags);
  for (const node of supporters) identity.hear(node, supporter(node, flags.id));
  await pass(foundingDelay);
  expect(identity.founding !== undefined).toBe(founds);
});

test('a blank node names the nodes that it waits for, until it knows its cluster', async () => {
  const { identity } = await start({ isStrictStart: true });
  identity.hear('n2', supporter('b'));
  expect(identity.awaited).toEqual(['n3']);
  identity.hear('n2', undefined);
  expect(identity.awaited).toEqual(['n2', 'n3']);
  identity.hear('n2', { folder: 'b', founding });
  await pass(0);
  expect(identity.awaited).toEqual([]);
});

test('a node announces a new founder, and founds nothing while it supports another node', async () => {
  const { identity, announced } = await start({ id: 'n2', peers: { n3: 0, n1: 0 } });
  identity.hear('n3', supporter('c', 'n2'));
  identity.hear('n1', supporter('a'));
  await pass(foundingDelay);
  expect(announced.map(({ support }) => support?.founder)).toEqual([undefined, 'n2', 'n1']);
});

test('a node keeps its founder, and supports no other one while it saves the cluster', async () => {
  const { identity, announced } = await start({ id: 'n3', peers: { n1: 0, n2: 0 } });
  identity.hear('n2', supporter('b', 'n2'));
  identity.hear('n1', supporter('a'));
  identity.hear('n2', { folder: 'b', founding });
  expect(announced.map(({ support }) => support?.founder)).toEqual([undefined, 'n3', 'n2']);
});

test('a node without peers waits for the nodes that may have joined it, and then founds alone', async () => {
  const [emptied, first, closed] = [await start({ peers: {} }), await start({ peers: {} }), await start({ peers: {} })];
  await pass(foundingDelay - 1);
  emptied.identity.hear('n2', { folder: 'b', founding });
  closed.identity.close();
  expect(vi.getTimerCount()).toBe(1);
  await pass(1);
  expect(emptied.identity.founding).toEqual(founding);
  expect([first.identity.founding?.voters, closed.identity.founding]).toEqual([['n1'], undefined]);
});

test('an emptied node learns its cluster only from a node in its flags, and keeps its new id', async () => {
  const { identity } = await start();
  const { folder } = identity;
  identity.hear('n9', { folder: 'x', founding: { ...founding, cluster: 'left' } });
  identity.hear('n3', { folder: 'c', founding });
  await pass();
  expect(identity.announcement).toEqual({ folder, founding });
});

test('an absent voter takes its id, and a node that has seen this folder offers the id no more', async () => {
  const { identity, disk } = await start();
  identity.hear('n2', { folder: 'b', founding: { ...founding, absent: ['n1', 'n3'] } });
  await pass();
  expect(identity.announcement).toEqual({ folder: 'a', founding: { ...founding, absent: ['n3'] } });
  disk.remember('n3', 'c', disk.position);
  expect(identity.announcement.founding).toEqual(founding);
});

test('a node that cannot save its cluster stays blank, and stops', async () => {
  const store = mapStore();
  const { identity } = await start({}, store);
  const batch = vi.spyOn(store, 'batch').mockRejectedValue(new Error('disk full'));
  identity.hear('n2', { folder: 'b', founding });
  expect([await identity.failed, identity.founding]).toEqual([new Error('disk full'), undefined]);
  expect(batch).toHaveBeenCalledWith(expect.anything(), { sync: true });
});

test('a torn record of the cluster leaves the blank folder with its id', async () => {
  const keys = new Map<string, string>();
  const { identity } = await start({}, mapStore(keys));
  const before = new Map(keys);
  identity.hear('n2', { folder: 'b', founding });
  await pass();
  for (const [key, value] of keys) if (value !== before.get(key)) keys.set(key, value.slice(0, -3));
  expect((await start({}, mapStore(keys))).announced[0]).toEqual({ folder: identity.folder });
});

test('the announcement of a peer names its folder, and otherwise the last handshake does', async () => {
  const { identity } = await openRecord({ folder: 'a', founding });
  identity.onDialed('n2', 'b');
  expect(identity.folderOf('n2')).toBe('b');
  identity.hear('n2', { folder: '', founding });
  expect(identity.folderOf('n2')).toBe('');
});

test('a node refuses nodes of another cluster, and keeps running however many they are', async () => {
  const { identity } = await openRecord({ folder: 'a', founding });
  expect(['other', 'third', undefined, 'c1'].map((cluster) => identity.accepts(cluster))).toEqual([
    false,
    false,
    true,
    true,
  ]);
  expect(await Promise.race([identity.failed, 'running'])).toBe('running');
  expect((await start()).identity.accepts('other')).toBe(true);
});

test('another folder with the name of a voter is refused, unless it knows a newer configuration', async () => {
  const { identity } = await openRecord({ folder: 'a', founding });
  expect(identity.members).toEqual({ version: 0, folders: {} });
  identity.members = { version: 3, folders: founding.folders };
  const refused = (peer: string, folder: string) =>
    [undefined, 2, 3, 4].filter((version) => identity.isOtherFolder(peer, folder, version));
  expect([refused('n2', 'b'), refused('n9', 'x'), refused('n2', 'x')]).toEqual([[], [], [2]]);
  identity.hear('n2', { folder: 'b', founding });
  expect([refused('n2', 'b'), refused('n2', 'x')]).toEqual([[], [undefined, 2, 3]]);
  identity.members = { version: 0, folders: founding.folders };
  expect(refused('n2', 'x')).toEqual([undefined]);
});

test('a protocol without voters needs no ids', async () => {
  const { announced } = await start({ hasChangedMembers: undefined });
  expect(announced).toEqual([{ folder: '', founding: { ...founding, cluster: '', folders: {} } }]);
});
