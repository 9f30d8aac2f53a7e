/** Tests what clients see while a node's disk or network is faulty, each in a simulated cluster. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { SimulatedCluster } from '../../src/simulation/computer/simulated-cluster.ts';
import type { SimulatedNode } from '../../src/simulation/computer/simulated-node.ts';
import type { VirtualTime } from '../../src/simulation/computer/virtual-time.ts';
import { cutOf } from '../../src/simulation/inject-fault.ts';
import { loadSoftware } from '../../src/simulation/load-software.ts';
import { startCluster } from '../../src/simulation/operator/first-start.ts';
import { type Plan, planOf } from '../../src/simulation/plan.ts';
import { referenceLineup } from '../../src/simulation/reference-lineup.ts';
import { runPlan } from '../../src/simulation/run-plan.ts';

const references = await loadSoftware(referenceLineup);
const limits = { compactAfter: 10_000, chunkSize: 100, maxEntriesSize: 2 ** 20 };

type Scene = { cluster: SimulatedCluster; time: VirtualTime } & Record<'leader' | 'one' | 'other', SimulatedNode>;

/** Runs a script on a leader with two followers. */
async function play(changes: Partial<Plan>, script: (scene: Scene) => Promise<void>, software = references) {
  const features = { hasMembership: true, hasSnapshots: true, firstIndex: 0, limits };
  const plan: Plan = {
    ...planOf(1),
    ...features,
    nodes: 3,
    firstStart: 'prepared',
    holdTimeout: 7_000,
    maxNetworkDelay: 3,
  };
  const { problem } = await runPlan({ ...plan, ...changes }, software, async (cluster) => {
    await startCluster(cluster);
    await cluster.run.time.pass(1_000);
    const { leader } = cluster;
    const [one, other] = cluster.nodes.filter((node) => node !== leader);
    await script({ cluster, time: cluster.run.time, leader, one, other } as Scene);
    return undefined;
  });
  expect(problem).toBeUndefined();
}

const membership = { ...references.stages.membership, onLearnerProgress() {} };
const withoutPromotion = { ...references, stages: { ...references.stages, membership } } as typeof references;

const put = async (node: SimulatedNode, path: string) =>
  (await node.request('PUT', `/v1/kv/${path}`, 'x'.repeat(100))).text === 'true';
const createSession = async (node: SimulatedNode, body = '') =>
  JSON.parse((await node.request('PUT', '/v1/session/create', body)).text).ID;
const indexOf = async (node: SimulatedNode, path: string) =>
  (await node.request('GET', path)).headers?.['X-Consul-Index'];

test('a leader that loses its power during two changes of the members does not split the cluster', () =>
  play({}, async ({ cluster, time, leader, one, other }) => {
    other.kill();
    leader.disk.isStalled = true;
    for (const { id } of [other, leader]) {
      void one.request('DELETE', `/v1/operator/raft/peer?id=${id}`);
      await time.pass(200);
    }
    leader.kill();
    leader.disk.restore(leader.disk.copy());
    cluster.heal(cluster.nodes);
    cluster.network.cuts.set(one.id, cutOf('partition', [one.id], ''));
    await time.pass(1_500);
    expect([await put(leader, 'a'), await put(one, 'b')]).toEqual([true, false]);
  }));

test.for([
  ['its log', 10_000],
  ['a snapshot', 3],
] as const)('a node without stage 08 stops before it saves other members from %s', async ([, compactAfter]) => {
  const stops: unknown[] = [];
  await play({ limits: { ...limits, compactAfter } }, async ({ cluster, time, leader, one }) => {
    const { run } = cluster;
    one.kill();
    expect((await leader.request('PUT', '/v1/operator/raft/peer?id=n4&address=n4:1')).text).toBe('true');
    for (let i = 0; i < 20; i++) await put(leader, 'a');
    run.plan.hasMembership = false;
    run.fail = (_kind, detail) => void stops.push([detail, one.state.members]);
    one.start();
    await time.pass(3_000);
  });
  const message = compactAfter === 3 ? 'InstallSnapshot' : 'AppendEntries';
  expect(stops).toEqual([[expect.stringMatching(`${message} from .* the stage membership is missing`), 0]]);
});

test('a follower and a learner that remove themselves respond after the commit', () =>
  play(
    {},
    async ({ cluster, time, leader, one }) => {
      const peer = async (node: SimulatedNode, method: string, id: string) =>
        (await node.request(method, `/v1/operator/raft/peer?id=${id}&address=${id}:1`)).text;
      expect([await peer(one, 'DELETE', one.id), String(leader.state.voters).includes(one.id)]).toEqual([
        'true',
        false,
      ]);
      expect(await peer(leader, 'PUT', one.id)).toBe('true');
      await time.until(() => one.state.member === 'learner', 1_000);
      expect([await peer(one, 'DELETE', one.id), cluster.leader?.state.learners]).toEqual(['true', '']);
    },
    withoutPromotion,
  ));

test('a node notices a cut connection only after several pings', () =>
  play({}, async ({ cluster, time, one, other }) => {
    const isConnected = () => one.readStatus?.().peers[other.id]?.connected;
    cluster.network.cuts.set(one.id, cutOf('partition', [one.id], ''));
    await time.pass(2_900);
    expect(isConnected()).toBe(true);
    await time.pass(1_200);
    expect(isConnected()).toBe(false);
  }));

test.each([
  ['leader', true, undefined],
  ['leader', true, 'partition'],
  ['one', true, undefined],
  ['one', true, 'partition'],
  ['one', false, 'mute'],
] as const)('a blocking query on the node "%s" ends (stalled disk: %s, cut: %s)', async (name, isStalled, cut) => {
  for (const hasMembership of [true, false])
    await play({ hasMembership }, async ({ cluster, time, other, [name]: home }) => {
      await put(home, 'lock');
      const path = '/v1/kv/lock?consistent';
      const watch = home.request('GET', `${path}&index=${await indexOf(home, path)}`);
      await time.pass(100);
      home.disk.isStalled = isStalled;
      void put(other, 'unrelated');
      await time.pass(50);
      if (cut) cluster.network.cuts.set(home.id, cutOf(cut, [home.id], ''));
      await time.pass(3_000);
      expect((await other.request('DELETE', '/v1/kv/lock')).text).toBe('true');
      expect((await Promise.race([watch, time.pass(10_000)]))?.status).toBeOneOf([404, 500]);
    });
});

test('a restarted node is not ready before it has caught up, while the leader saves a snapshot', () =>
  play({ limits: { ...limits, compactAfter: 30 } }, async ({ time, leader, one }) => {
    while (!one.state.snapshotIndex || !leader.state.snapshotIndex) await put(leader, 'a');
    one.kill();
    const before = leader.raftState?.snapshot;
    while (!leader.raftState?.writing) await put(leader, 'a');
    while (leader.raftState.snapshot === before) await time.pass(1);
    leader.disk.isStalled = true;
    one.start();
    await time.pass(300);
    expect(one.readStatus?.().notReady).toMatch('not caught up');
  }));

test('a node deletes the parts of a snapshot whose sender has failed', () =>
  play({ limits: { ...limits, compactAfter: 30 } }, async ({ cluster, time, leader, one, other }) => {
    // The next leader keeps its log, so it sends no snapshot.
    Object.assign(other.raftState ?? {}, { compactAfter: 1_000 });
    one.kill();
    for (let i = 0; !leader.state.snapshotIndex; i++) await put(leader, `key${i % 20}`);
    one.start();
    expect(await time.until(() => one.raftState?.receiving, 5_000)).toBe(true);
    leader.kill();
    await put(other, 'a');
    await cluster.catchUp([one, other]);
    expect(one.raftState).not.toHaveProperty('receiving');
  }));

test('a leader may commit an entry of the term just before its own', async () => {
  const file = join(String(referenceLineup['log-replication']), '../variants/commits-the-previous-term.ts');
  async function script({ cluster, time, leader, one, other }: Scene) {
    other.kill();
    cluster.network.cuts.set(one.id, cutOf('mute', [one.id], ''));
    for (let i = 0; i < 5; i++) void put(leader, 'a');
    await time.pass(100);
    const { term } = leader.state;
    leader.kill();
    cluster.heal([one, other]);
    expect(await put(one, 'b')).toBe(true);
    expect(one.state.term).toBe(Number(term) + 1);
  }
  const software = await loadSoftware({ ...referenceLineup, 'log-replication': file });
  await play({ limits: { ...limits, maxEntriesSize: 200 } }, script, software);
});

test('a lock delay does not pass while the end of its session waits for the commit', () =>
  play({}, async ({ cluster, time, leader, one, other }) => {
    const [first, second] = [await createSession(leader, '{"LockDelay":"1s"}'), await createSession(leader)];
    expect(await put(leader, `lock?acquire=${first}`)).toBe(true);
    for (const { disk } of [one, other]) disk.isStalled = true;
    time.after(1_500, () => cluster.heal(cluster.nodes));
    await leader.request('PUT', `/v1/session/destroy/${first}`);
    await time.pass(600);
    expect(await put(leader, `lock?acquire=${second}`)).toBe(false);
    await time.pass(400);
    expect(await put(leader, `lock?acquire=${second}`)).toBe(true);
  }));

test('the sessions of the node "undefined" and all sessions get different responses', () =>
  play({}, async ({ time, leader }) => {
    await createSession(leader);
    const index = await indexOf(leader, '/v1/session/list');
    const lists = ['node/undefined', 'list'].map((path) => leader.request('GET', `/v1/session/${path}?index=${index}`));
    await time.pass(100);
    await createSession(leader);
    expect((await Promise.all(lists)).map(({ text }) => JSON.parse(text).length)).toEqual([0, 2]);
  }));
