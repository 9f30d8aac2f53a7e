/** Tests a cluster in which one member pauses, one joins late, and some crash one after another. */
import type { Membership } from '@weekend/gossip';
import { ignoreUnwrittenHandlers } from '../../ignore-unwritten.ts';
import type { RandomOptions, RuleViolation } from '../../suite.ts';
import { Cluster, runClusters } from './cluster.ts';
import { names } from './test-members.ts';

const needed = ['onProbe', 'onPing', 'onAck', 'onUpdate', 'onSuspicionTimeout'] as const;

/** The time limit in milliseconds. It allows for the longest suspicion and a round of probes. */
const untilAllKnow = 60_000;

export const crashesAndPauses = (stage: Membership, { seed }: RandomOptions): RuleViolation | undefined =>
  runClusters({ seed, seeds: 3 }, (seed, simulate) => {
    const cluster = new Cluster(spreadEverything(stage, needed), { seed, simulate, names: names(6) });
    const act = () => {
      cluster.sim.crash('n6');
      cluster.passes(10_000);
      cluster.sim.pause('n3');
      cluster.passes(3_000);
      cluster.sim.resume('n3');
      cluster.sim.restart('n6');
      cluster.allAlive(untilAllKnow);
      for (const crashed of ['n6', 'n4']) {
        cluster.sim.crash(crashed);
        cluster.agreeOn(crashed, 'dead', untilAllKnow);
      }
      cluster.sim.restart('n4');
      cluster.agreeOn('n4', 'alive', untilAllKnow);
    };
    return [cluster, act];
  });

/** Lets every message contain all updates that its sender knows, so that a milestone does not depend on `selectUpdates`. */
const spreadEverything = (stage: Membership, needed: readonly (keyof Membership)[]): Membership => ({
  ...ignoreUnwrittenHandlers(stage, needed),
  selectUpdates: ({ me, members }) =>
    Object.keys(members)
      .sort()
      .flatMap((member) => {
        const known = members[member];
        return known
          ? [{ kind: known.status, member, incarnation: known.incarnation, from: known.accusers[0] ?? me }]
          : [];
      }),
});
