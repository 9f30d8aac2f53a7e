/** The files of stages 03 to 05 run unchanged in a cluster that compacts its log and changes its members. */
import { tryHistories, withOperator } from '@weekend/grading';
import { listFolder } from '@weekend/grading/list-folder';
import { raftNode, type Stages } from '@weekend/raft';
import { describe, expect, test } from 'vitest';
import { membership } from './membership.ts';

const solutions = new URL('../', import.meta.url);

async function load(file: string, name: string): Promise<never> {
  const module = await import(new URL(file, solutions).href);
  return module[name] as never;
}

const reference: Stages = {
  election: await load('03-election/election.ts', 'election'),
  replication: await load('04-log-replication/log-replication.ts', 'logReplication'),
  keyValue: await load('05-kv-store/kv-store.ts', 'kvStore'),
  snapshots: await load('07-snapshots/snapshots.ts', 'snapshots'),
  membership,
};

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
const limits = { compactAfter: 7, chunkSize: 100, voters: nodes.slice(0, 3) };

describe.each([
  ['election', '03-election', 'election'],
  ['replication', '04-log-replication', 'logReplication'],
  ['keyValue', '05-kv-store', 'kvStore'],
] as const)('%s', (stage, folder, name) => {
  test.each(listFolder(new URL(`${folder}/variants`, solutions)))('%s', async (file) => {
    const stages = { ...reference, [stage]: await load(`${folder}/variants/${file}`, name) };
    const broken = tryHistories(() => withOperator(raftNode(stages, limits), nodes), { seed: 1, seeds: 4 });
    expect(broken).toBeUndefined();
  });
});
