/**
 * Three nodes lose their power again and again while clients write. Checks that every acknowledged write is still there, and that
 * all nodes applied the same entries. `kill -9` cannot test this, because the system's cache survives it.
 */
import type { Stages } from '@weekend/raft';
import { ids, oneVoter, threeVoters } from './setups.ts';
import { type ChangeProtocol, SimulatedCluster } from './simulated-cluster.ts';
import { SeededRandom, VirtualTime } from './virtual-time.ts';

export interface PowerFailureOptions {
  stages: Stages;
  /** An odd seed simulates one voter with two learners, an even seed three voters. */
  seed: number;
  failures: number;
  change?: ChangeProtocol;
}

export interface PowerFailureResult {
  acknowledged: number;
  /** Descriptions of the problems that were found. Empty if the run was correct. */
  problems: string[];
}

export async function simulatePowerFailures(options: PowerFailureOptions): Promise<PowerFailureResult> {
  const { stages, seed, failures, change = (protocol) => protocol } = options;
  const time = new VirtualTime();
  const random = new SeededRandom(seed);
  const setup = seed % 2 === 0 ? threeVoters(stages) : oneVoter(stages);
  const cluster = new SimulatedCluster(setup, time, random, change);
  const { clients, problems } = cluster;

  let isStopped = false;
  for (const client of clients.values()) client.write(() => isStopped);
  for (let i = 0; i < failures && problems.size === 0; i++) {
    await time.pass(random.pick([0, 0, 500]));
    const survivor = random.pick(setup.sparable);
    cluster.setSyncTime((id) => (id === survivor ? 1 : random.pick([10, 200])));
    await time.pass(random.between(60, 400));
    const isTotal = random.between(1, 4) === 1;
    await cluster.restart(ids.filter((id) => isTotal || id !== survivor));
  }
  isStopped = true;
  cluster.setSyncTime(() => 1);
  await time.pass(2_000);

  const storedKeys = await readKeys(cluster, time);
  const acknowledged = [...clients.values()].flatMap((client) => client.acknowledged);
  if (!storedKeys) problems.add('no leader replied after the last power failure');
  else for (const key of acknowledged) if (!storedKeys.has(key)) problems.add(`the acknowledged write ${key} is lost`);
  return { acknowledged: acknowledged.length, problems: [...problems] };
}

/** Reads all keys from the leader. Returns undefined if no leader replies. */
async function readKeys({ clients }: SimulatedCluster, time: VirtualTime): Promise<ReadonlySet<string> | undefined> {
  let keys: ReadonlySet<string> | undefined;
  clients.get('c1')?.readAll((pairs) => {
    keys = new Set(pairs.map(({ key }) => key));
  });
  await time.pass(3_000);
  return keys;
}
