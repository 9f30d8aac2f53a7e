/** Lets a voter miss entries that the other nodes then compact. Few random runs make a new leader go back into its snapshot. */
import { findMissingFeatures, lastIndex, raftNode, type Stages } from '@weekend/raft';
import { trySeeds } from '../../../seeds.ts';
import type { RandomOptions, RuleViolation } from '../../../suite.ts';
import { KvSimulation } from '../../05-kv-store/kv-simulation.ts';
import type { KvShape } from '../../05-kv-store/simulated-client.ts';
import { unlessBusy } from '../random-histories.ts';
import { wellFormed } from '../well-formed.ts';
import { checkCatchUp, waitFor } from './check-catch-up.ts';
import { watchCommits } from './watch-commits.ts';

/** n3 returns three times. The first time, its log is empty. The second time, the leader is still the same. */
export const tryReturningVoter = (stages: Stages, options: RandomOptions): RuleViolation | undefined =>
  trySeeds<KvShape>({ ...options, seeds: Math.min(options.seeds, 1) }, (seed, simulate) => {
    const node = wellFormed(raftNode(stages, { compactAfter: 8, isRealCluster: true }));
    const avoided = findMissingFeatures(stages.keyValue);
    const clientOptions = { keys: ['x'], closing: Number.POSITIVE_INFINITY, thinks: 40, avoided };
    const setting = { seed, simulate, nodes: 3, clients: 1, clientOptions, network: { delay: { min: 1, max: 5 } } };
    const simulation = new KvSimulation(() => node, { ...setting, checkNode: watchCommits() });
    return simulation.run(
      unlessBusy(() => {
        for (const hasNewLeader of [true, false, true]) missSnapshot(simulation, hasNewLeader);
      }),
    );
  });

function missSnapshot(simulation: KvSimulation, hasNewLeader: boolean): void {
  const { sim } = simulation;
  const end = Math.max(...simulation.states.map(({ log }) => lastIndex(log)));
  sim.crash('n3');
  waitFor(simulation, () => simulation.states.every(({ snapshot }) => (snapshot?.lastIndex ?? 0) > end + 1));
  // Stops the writes, because a newer snapshot would pass the leader's `nextIndex`, and start the transfer.
  sim.partition([simulation.nodes, ['c1']]);
  const { leader } = simulation;
  if (hasNewLeader && leader) {
    sim.crash(leader.me);
    sim.restart(leader.me);
  }
  sim.restart('n3');
  checkCatchUp(simulation);
  sim.heal();
}
