/** Tests that with exact clocks, a real cluster elects no leader while another one has a lease, and that this rule hides no mistake. */
import { dirname, join } from 'node:path';
import { listFolder } from '@weekend/grading/list-folder';
import { type Raft, raftNode, type Stages } from '@weekend/raft';
import { simulate } from '@weekend/simulator';
import { expect, test } from 'vitest';
import { judgeTerms } from '../../src/scenarios/steady.ts';
import { loadSoftware } from '../../src/simulation/load-software.ts';
import { referenceLineup } from '../../src/simulation/reference-lineup.ts';

const names = ['n1', 'n2', 'n3'];
const seeds = Array.from({ length: 20 }, (_, i) => i + 1);
const folder = dirname(referenceLineup.election ?? '');
const stagesWith = async (file: string) =>
  (await loadSoftware({ ...referenceLineup, election: join(folder, file) })).stages;

function startCluster(stages: Stages, isRealCluster: boolean, seed: number) {
  const node = raftNode(stages, { isRealCluster });
  const nodes = Object.fromEntries(names.map((name) => [name, node]));
  return simulate<Raft>({ seed, nodes, network: { delay: { min: 1, max: 2 } } });
}

/** Loses the heartbeats for 110 ms, delivers one round of confirmation, and then cuts the leader off. */
function isElectedDuringLease(stages: Stages, isRealCluster: boolean, restarts: boolean, seed: number): boolean {
  const sim = startCluster(stages, isRealCluster, seed);
  const leaderAmong = (some: string[]) => some.find((name) => sim.state(name)?.role.kind === 'leader');
  function loseHeartbeats(ms: number): void {
    const until = sim.now + ms;
    do for (const packet of [...sim.packets]) if (packet.message.kind === 'AppendEntries') sim.drop(packet);
    while (sim.run({ until, steps: 1 }) === 'steps');
  }
  sim.run({ until: 1_000 });
  const old = leaderAmong(names) as string;
  const [confirmer = '', candidate = ''] = names.filter((name) => name !== old);
  // With a restart, only one follower confirms the round. The other one is free to start an election.
  if (restarts) sim.cut(old, candidate);
  loseHeartbeats(100);
  const ask = { kind: 'get', key: 'x', mode: 'consistent' } as const;
  sim.inject('c', old, { kind: 'Request', id: { session: null, seq: 1 }, ask });
  loseHeartbeats(10);
  sim.partition([[old], [confirmer, candidate]]);
  if (restarts) {
    sim.crash(confirmer);
    sim.restart(confirmer);
  }
  sim.run({ until: sim.now + 3_000, when: () => leaderAmong([confirmer, candidate]) !== undefined });
  expect(leaderAmong([confirmer, candidate])).toBeDefined();
  return sim.clock(old) < (sim.state(old)?.kv.leaseUntil ?? 0);
}

test.for([
  ['election.ts', false],
  ['election.ts', true],
  ['variants/pre-vote.ts', false],
  ['variants/pre-vote.ts', true],
] as const)('with %s (a follower restarts: %s), only the rules of a real cluster protect the lease', async (row) => {
  const [file, restarts] = row;
  const stages = await stagesWith(file);
  const [real, graded] = [true, false].map((isReal) =>
    seeds.filter((seed) => isElectedDuringLease(stages, isReal, restarts, seed)),
  );
  expect(real).toEqual([]);
  expect(graded).not.toEqual([]);
});

/** Returns the verdict of the scenario `steady` on three seconds without a fault. */
function judgeQuietRun(stages: Stages, seed: number): string {
  const sim = startCluster(stages, true, seed);
  function termAt(until: number) {
    sim.run({ until });
    return { leader: 'n1', term: Math.max(...names.map((name) => sim.state(name)?.currentTerm ?? 0)) };
  }
  return judgeTerms(termAt(2_000), termAt(5_000), 0);
}

test('a real cluster whose followers ignore heartbeats fails the scenario steady', async () => {
  const stages = await stagesWith('mutants/election-timer/leader-heard-does-not-restart-its-timer.ts');
  for (const seed of seeds) expect(() => judgeQuietRun(stages, seed)).toThrow('Expected the leader to stay');
});

test.for(listFolder(join(folder, 'variants')))('a real cluster with the variant %s keeps its leader', async (file) => {
  expect(judgeQuietRun(await stagesWith(`variants/${file}`), 1)).toContain('remained leader');
});
