/** Stage 04 may announce a commit at once. A commit that counts a node without a vote must not reach any node. */
import { raftNode } from '@weekend/raft';
import { simulate } from '@weekend/simulator';
import { describe, expect, test } from 'vitest';
import { membership } from './membership.ts';

const load = (file: string) => import(new URL(`../${file}`, import.meta.url).href);
const { election } = await load('03-election/checkpoints/step-6.ts');
const { kvStore: keyValue } = await load('05-kv-store/checkpoints/step-5.ts');

describe.each(['design-etcd', 'commits-at-the-heartbeat'])('%s', (variant) => {
  test.each([
    ['a learner', ['n2', 'n3'], 'add', 'n4'],
    ['a removed follower', ['n2'], 'remove', 'n3'],
    ['a removed leader', ['n2'], 'remove', 'n1'],
  ] as const)('no node commits an entry whose majority needs %s', async (_, stopped, change, member) => {
    const { logReplication: replication } = await load(`04-log-replication/variants/${variant}.ts`);
    // n4 always receives the log.
    const logReceivers: typeof membership.logReceivers = (state) => [...membership.logReceivers(state), 'n4'];
    const stages = { election, replication, keyValue, membership: { ...membership, logReceivers } };
    const node = raftNode(stages, { voters: ['n1', 'n2', 'n3'], isRealCluster: true });
    const nodes = { n1: node, n2: node, n3: node, n4: node };
    const sim = simulate({ seed: 1, nodes, network: { delay: { min: 1, max: 1 } } });
    sim.run({ until: 150 });
    sim.fire('n1', 'election');
    sim.run({ until: 400 });
    for (const name of stopped) sim.crash(name);
    sim.inject('operator', 'n1', { kind: 'ChangeMembers', change, node: member, version: 0 });
    sim.run({ until: 600 });
    for (const name of sim.nodes.filter((each) => sim.isUp(each)))
      expect([name, sim.state(name)?.log.length, sim.state(name)?.commitIndex]).toEqual([name, 2, 1]);
  });
});
