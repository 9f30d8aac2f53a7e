/** Tests the API with the independent npm client `consul`, on a cluster whose leader is killed. */
import Consul from 'consul';
import { expect, onTestFinished, test } from 'vitest';
import { startTestCluster } from '../testing/cluster.ts';

async function aConsul() {
  const cluster = await startTestCluster();
  const leader = await cluster.leader();
  const follower = cluster.ids.find((id) => id !== leader) as string;
  const [host, port] = cluster.at(follower).split(':');
  const consul = new Consul({ host: host as string, port: Number(port) });
  onTestFinished(() => consul.destroy());
  return { cluster, leader, consul };
}

test('set, get, keys, recurse, cas and delete, while the leader is killed', async () => {
  const { cluster, leader, consul } = await aConsul();
  expect(await consul.kv.set('hello/there', 'world')).toBe(true);
  expect(await consul.kv.set({ key: 'hello/you', value: 'too', flags: 7 })).toBe(true);
  expect(await consul.kv.get('hello/you')).toMatchObject({ Key: 'hello/you', Value: 'too', Flags: 7, LockIndex: 0 });
  await cluster.crash(leader);
  expect(await consul.kv.get('goodbye')).toBeUndefined();
  expect(await consul.kv.get({ key: 'hello/there', raw: true })).toEqual(Buffer.from('world'));
  expect(await consul.kv.keys('hello/')).toEqual(['hello/there', 'hello/you']);
  expect(await consul.kv.keys({ key: '', separator: '/' })).toEqual(['hello/']);
  const all = (await consul.kv.get({ key: 'hello/', recurse: true })) as { Key: string; Value: string }[];
  expect(all.map(({ Key, Value }) => [Key, Value])).toEqual([
    ['hello/there', 'world'],
    ['hello/you', 'too'],
  ]);
  const { ModifyIndex } = (await consul.kv.get('hello/you')) as { ModifyIndex: number };
  expect(await consul.kv.set({ key: 'hello/you', value: 'no', cas: ModifyIndex - 1 })).not.toBe(true);
  expect(await consul.kv.set({ key: 'hello/you', value: 'yes', cas: ModifyIndex })).toBe(true);
  expect(await consul.kv.del('hello/you')).toBe(true);
  expect(await consul.kv.del({ key: 'hello/', recurse: true })).toBe(true);
  expect(await consul.kv.get('hello/there')).toBeUndefined();
  expect(await consul.status.leader()).toMatch(/^127\.0\.0\.1:\d+$/);
  expect(await consul.status.peers()).toHaveLength(3);
});

test('a watch receives each change, also after the leader is killed', async () => {
  const { cluster, leader, consul } = await aConsul();
  const watch = consul.watch({ method: consul.kv.get, options: { key: 'watched' }, backoffFactor: 10 });
  onTestFinished(() => watch.end());
  const seen: string[] = [];
  let look = () => {};
  watch.on('change', (pair?: { Value: string }) => {
    seen.push(pair?.Value ?? 'nothing');
    look();
  });
  const sees = (value: string) =>
    new Promise<void>((resolve) => {
      look = () => {
        if (seen.at(-1) === value) resolve();
      };
      look();
    });
  await sees('nothing');
  await consul.kv.set('watched', 'first');
  await sees('first');
  await cluster.crash(leader);
  expect(await consul.kv.set('watched', 'second')).toBe(true);
  await sees('second');
  await consul.kv.del('watched');
  await sees('nothing');
});

/** Follows Consul's guide "Application leader election with sessions", with the npm client. */
test('one of two programs holds the lock, also while the cluster has no leader, and the other takes over', async () => {
  const { cluster, leader, consul } = await aConsul();
  const programs = await Promise.all(
    ['first', 'second'].map(async (name) => {
      const { ID } = (await consul.session.create({ name, ttl: '10m', lockdelay: '0s' })) as { ID: string };
      const acquire = () => consul.kv.set({ key: 'service/lead', value: name, acquire: ID });
      return { ID, acquire };
    }),
  );
  const [first, second] = programs as [(typeof programs)[0], (typeof programs)[0]];
  expect(await first.acquire()).toBe(true);
  expect(await second.acquire()).not.toBe(true);

  await cluster.crash(leader);
  expect(await consul.session.renew(first.ID)).toMatchObject([{ ID: first.ID, Name: 'first' }]);
  expect(await second.acquire()).not.toBe(true);
  expect(await consul.kv.get('service/lead')).toMatchObject({ Value: 'first', Session: first.ID, LockIndex: 1 });

  const watch = consul.watch({ method: consul.kv.get, options: { key: 'service/lead' }, backoffFactor: 10 });
  onTestFinished(() => watch.end());
  const free = new Promise<void>((resolve) => {
    watch.on('change', (pair?: { Session?: string }) => {
      if (!pair?.Session) resolve();
    });
  });
  expect(await consul.kv.set({ key: 'service/lead', value: 'first', release: first.ID })).toBe(true);
  await free;
  expect(await second.acquire()).toBe(true);
  expect(await consul.kv.get('service/lead')).toMatchObject({ Value: 'second', Session: second.ID, LockIndex: 2 });
  await consul.session.destroy(second.ID);
  expect(await consul.session.list()).toMatchObject([{ ID: first.ID }]);
});

/** Follows Consul's guide "Distributed semaphore": one key contains the list of holders and is changed with `cas`. */
test('a semaphore with two slots admits two of three programs', async () => {
  const { consul } = await aConsul();
  const prefix = 'semaphore/';
  const enter = async (): Promise<boolean> => {
    const { ID } = (await consul.session.create({ name: 'semaphore' })) as { ID: string };
    expect(await consul.kv.set({ key: `${prefix}${ID}`, value: 'contender', acquire: ID })).toBe(true);
    for (;;) {
      const all = (await consul.kv.get({ key: prefix, recurse: true })) as {
        Key: string;
        Value: string;
        ModifyIndex: number;
        Session?: string;
      }[];
      const lock = all.find(({ Key }) => Key === `${prefix}.lock`);
      const contenders = all.flatMap(({ Session }) => Session ?? []);
      const holders = (lock ? (JSON.parse(lock.Value) as string[]) : []).filter((id) => contenders.includes(id));
      if (holders.length >= 2) return false;
      const value = JSON.stringify([...holders, ID]);
      if (await consul.kv.set({ key: `${prefix}.lock`, value, cas: lock?.ModifyIndex ?? 0 })) return true;
    }
  };
  expect((await Promise.all([enter(), enter(), enter()])).sort()).toEqual([false, true, true]);
});

test('a transaction with the npm client changes several keys or none', async () => {
  const { consul } = await aConsul();
  const set = (Key: string) => ({ KV: { Verb: 'set', Key, Value: Buffer.from('x').toString('base64') } });
  // The types of the package `consul` declare that `transaction.create` takes an object, but its code needs an array.
  const create = (operations: object[]) => consul.transaction.create(operations as never);
  expect(await create([set('a'), set('b')])).toMatchObject({ Errors: null });
  const failing = create([set('c'), { KV: { Verb: 'get', Key: 'missing' } }]);
  await expect(failing).rejects.toThrow('conflict');
  expect(await consul.kv.keys()).toEqual(['a', 'b']);
});
