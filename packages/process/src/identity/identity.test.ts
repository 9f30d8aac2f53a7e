/** Tests the conversion of folders of formats 1 to 4, the choice of a founder, and the validation of announcements. */
import type { Saved } from '@weekend/log-store';
import { expect, test, vi } from 'vitest';
import { mapStore } from '../../testing/map-store.ts';
import { openFolder, shakeHands } from '../../testing/test-identity.ts';
import { DiskHistory } from '../storage/disk-history.ts';
import { parseAnnouncement } from './announcement.ts';
import { chooseFounder, countSupport } from './first-start.ts';
import { Identity, type IdentityOptions } from './identity.ts';

const hasRun: Saved = { currentTerm: 1 };
const format4 = (...voters: string[]) => new Map([['\x7fcluster', JSON.stringify({ cluster: 'abc', voters })]]);

const open = (keys: Map<string, string>, saved: Saved, flags: Partial<IdentityOptions> = {}) =>
  openFolder(flags, mapStore(keys), saved);

test.each<[string, Map<string, string>, Partial<IdentityOptions>, string[]]>([
  ['its recorded voters', format4('n1', 'n2'), {}, ['n1', 'n2']],
  ['the voters of its flags, if it has recorded none', new Map(), {}, ['n1', 'n2', 'n3']],
  ['the flags of a cluster that was made smaller', new Map(), { peers: {} }, ['n1']],
  ['the other nodes, if it has replaced a folder', new Map(), { generation: 1 }, ['n2', 'n3']],
])('a folder of an earlier release gets no id, and keeps %s', async (_name, keys, flags, voters) => {
  for (const each of [flags, { peers: { n9: 0 } }]) {
    const { identity } = await open(keys, hasRun, each);
    expect([identity.folder, identity.founding]).toEqual(['', { cluster: '', voters, folders: {}, absent: [] }]);
  }
});

test('a folder of an earlier release that has seen a node which its flags no longer name opens', async () => {
  const keys = new Map<string, string>();
  const history = await DiskHistory.open('n1', mapStore(keys));
  history.remember('n2', undefined, history.position);
  await history.flush();
  expect((await open(keys, hasRun, { peers: {} })).identity.founding?.voters).toEqual(['n1']);
});

test('an empty folder keeps its id and stays blank, also with --generation', async () => {
  const keys = new Map<string, string>();
  const { folder } = (await open(keys, {}, { generation: 1 })).identity;
  expect(folder).toMatch(/^[0-9a-f]{16}$/);
  expect((await open(keys, {})).identity).toMatchObject({ folder, founding: undefined });
});

test('a folder of format 4 that has recorded its voters is not blank, although it has saved nothing else', async () => {
  expect((await open(format4('n1', 'n2'), {})).identity.founding?.voters).toEqual(['n1', 'n2']);
});

test('a folder opens only after its record is saved, and does not write the record again', async () => {
  const store = mapStore();
  const disk = await DiskHistory.open('n1', store);
  const options = { id: 'n1', clusterKey: 'key', peers: {}, hasChangedMembers: () => false };
  const batch = vi.spyOn(store, 'batch').mockRejectedValueOnce(new Error('disk full'));
  await expect(Identity.open(options, store, disk, {})).rejects.toThrow('disk full');
  await Identity.open(options, store, disk, {});
  await Identity.open(options, store, disk, {});
  expect(batch).toHaveBeenCalledTimes(2);
});

test('a converted folder sends the same hash of its first voters as the earlier release', async () => {
  expect((await open(format4('n1', 'n2'), hasRun)).identity.origin).toBe('ea5f89e9c2cf');
});

test('converted folders with other first voters do not connect, unless the members of one have changed', async () => {
  async function connect(voters: string[], flags: Partial<IdentityOptions> = {}): Promise<unknown> {
    const [n2, n1] = [
      await open(format4(...voters), hasRun, { id: 'n2', ...flags }),
      await open(format4('n1', 'n2'), hasRun),
    ];
    expect(shakeHands(n1, n2).result).toBe(shakeHands(n2, n1).result);
    return shakeHands(n2, n1).result;
  }
  expect(await connect(['n1', 'n2'])).toBe('open');
  expect(await connect(['n1', 'n2', 'n3', 'n4'])).toBe('other-voters');
  expect(await connect(['n1', 'n2', 'n3', 'n4'], { hasChangedMembers: () => true })).toBe('open');
  expect(await connect(['n1', 'n3'])).toBe('open');
});

const three = ['n1', 'n2', 'n3'];
const heard = (choices: Record<string, string>, voters = three) =>
  new Map(Object.entries(choices).map(([node, founder]) => [node, { support: { voters: String(voters), founder } }]));

test('a node supports its founder until that one supports another', () => {
  const flags = { me: 'n3', voters: three, named: three };
  const first = chooseFounder(flags, heard({ n2: 'n2' }), undefined);
  expect(first.founder).toBe('n2');
  expect(chooseFounder(flags, heard({ n1: 'n1', n2: 'n2' }), first).founder).toBe('n2');
  expect(chooseFounder(flags, heard({ n1: 'n1', n2: 'n1' }), first).founder).toBe('n1');
});

test('a founder needs a majority of the voters and of the named nodes, with the same voters in their flags', () => {
  const five = [...three, 'n4', 'n5'];
  const count = (voters: string[], named: string[], choices: Record<string, string>, theirs = voters) =>
    countSupport({ me: 'n1', voters, named }, heard(choices, theirs));
  expect(count(three, three, { n2: 'n1', n3: 'n1' })).toBe('all');
  expect(count(three, three, { n2: 'n1', n3: 'n3' })).toBe('majority');
  expect(count(three, three, { n2: 'n1' }, five)).toBe('minority');
  expect(count(['n1', 'n2'], ['n1', 'n2'], {})).toBe('minority');
  expect(count(['n1'], three, {})).toBe('minority');
  expect(count(three, five, { n4: 'n1', n5: 'n1' })).toBe('minority');
});

test('an announcement with any invalid field is refused', () => {
  const founding = { cluster: 'c', voters: three, folders: { n1: 'a', n2: 'b', n3: 'd' }, absent: ['n3'] };
  expect(parseAnnouncement({ folder: 'a', founding })).toEqual({ folder: 'a', founding });
  for (const value of [undefined, null, 0.5, [1], ['__proto__'], { n1: 1 }, 'x'.repeat(65)]) {
    expect(parseAnnouncement({ folder: value, founding })).toBeUndefined();
    expect(parseAnnouncement({ folder: 'a', founding: value })).toBeUndefined();
    for (const field of Object.keys(founding))
      expect(parseAnnouncement({ folder: 'a', founding: { ...founding, [field]: value } })).toBeUndefined();
  }
});

test('one invalid item makes an announcement invalid, and a blank node must name a valid folder', () => {
  const [support, valid] = [{ voters: 'n1' }, { cluster: 'c', voters: three, folders: { n1: 'a' }, absent: [] }];
  expect(parseAnnouncement({ folder: 'a', support })).toEqual({ folder: 'a', support });
  expect(parseAnnouncement({ folder: 'a', founding: valid })?.founding).toEqual(valid);
  expect(parseAnnouncement({ folder: 1, support })).toBeUndefined();
  for (const fields of [
    { voters: ['n1', 1] },
    { folders: { n1: 'a', n2: 1 } },
    { folders: 'a' },
    { absent: ['n1', 'n2'] },
  ])
    expect(parseAnnouncement({ folder: 'a', founding: { ...valid, ...fields } })).toBeUndefined();
});
