/** Implements Consul's check `serfHealth`: the leader ends the sessions of nodes that gossip reports as failed. */
import type { StateSummary } from '@weekend/process';
import type { LockSession } from '@weekend/raft';
import { type GossipMember, namesIn } from '../cluster-members.ts';

interface SerfHealthOptions {
  description(): StateSummary;
  members(): readonly GossipMember[];
  sessions(): readonly Pick<LockSession, 'key' | 'node' | 'serfHealth'>[];
  destroy(session: string, timeout: number): Promise<unknown>;
}

/** The time between two checks, in milliseconds. */
const checkInterval = 500;

/**
 * The number of checks in a row that must show a live majority: 5 seconds. A leader that is cut off considers all other nodes
 * failed, and its requests could commit after they return. After a restart, gossip also needs time to find the nodes.
 */
const minStableChecks = 10;

/**
 * The number of checks in a row in which a node must be failed: 3 seconds. A node that returns from a partition reports healthy
 * nodes as failed, and they need time to refute this.
 */
const minFailedChecks = 6;

/** The maximum number of sessions of failed nodes that one check ends. Later checks end the others. */
const maxSessionsPerCheck = 500;

/** Starts the checks. Returns a function that stops them. */
export function watchSerfHealth(options: SerfHealthOptions): () => void {
  let stableChecks = 0;
  /** The nodes that were alive in each of the last checks. */
  let recentlyLive: ReadonlyMap<string, GossipMember>[] = [];
  const timer = setInterval(() => {
    const { role, voters } = options.description();
    const live = new Map(
      options.members().flatMap((member) => (member.status === 'alive' ? [[member.name, member]] : [])),
    );
    recentlyLive = [...recentlyLive, live].slice(-minFailedChecks);
    const healthyVoters = namesIn(voters).filter((name) => live.has(name) && !live.get(name)?.isSuspect);
    stableChecks = healthyVoters.length > namesIn(voters).length / 2 ? stableChecks + 1 : 0;
    if (role !== 'leader' || stableChecks <= minStableChecks) return;
    const hasFailed = (node: string): boolean => recentlyLive.every((members) => !members.has(node));
    const failed = options.sessions().filter(({ node, serfHealth }) => serfHealth && hasFailed(node));
    // The next check repeats a request that fails.
    for (const { key } of failed.slice(0, maxSessionsPerCheck)) options.destroy(key, checkInterval).catch(() => {});
  }, checkInterval);
  return () => clearInterval(timer);
}
