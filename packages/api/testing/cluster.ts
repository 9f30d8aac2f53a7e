/** Starts three real nodes in the test process, with the reference stages and the API. They stop after the test. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatHostPort, type HostPort, type RunningNode, runNode, type StateSummary } from '@weekend/process';
import { freePort } from '@weekend/process/free-ports';
import { electionTimeout, type State } from '@weekend/raft';
import { deploy, describe, whyNotReady } from '@weekend/raft/deploy';
import { onTestFinished } from 'vitest';
import { type ApiOptions, openGateway } from '../src/index.ts';

const anyPort = { host: '127.0.0.1', port: 0 };
export const solution = (path: string) => fileURLToPath(new URL(`../../../solutions/${path}`, import.meta.url));

const { logStore } = await import(solution('06-log-store/log-store.ts'));

const stages = {
  election: solution('03-election/election.ts'),
  'log-replication': solution('04-log-replication/log-replication.ts'),
  'kv-store': solution('05-kv-store/kv-store.ts'),
};

export interface Cluster {
  ids: readonly string[];
  node(id: string): RunningNode;
  /** Returns the HTTP address of a node, as `host:port`. */
  at(id: string): string;
  /** Waits until all running nodes know the same leader, and returns its id. */
  leader(): Promise<string>;
  /** Waits until the node's state fulfills a condition. */
  until(id: string, condition: (state: StateSummary) => boolean): Promise<void>;
  crash(id: string): Promise<void>;
  start(id: string): Promise<void>;
}

interface ClusterOptions extends ApiOptions {
  size?: number;
  stages?: Record<string, string>;
  /** Set this if nodes restart. Their HTTP ports then come from a range that the system does not assign to other programs. */
  hasRestarts?: boolean;
}

type RaftProtocol = Awaited<ReturnType<typeof deploy>>;

/**
 * Keeps a leader until it crashes, even if the machine stalls. Without a majority, a candidate starts no further election, so its
 * replies never wait for the disk. `states` holds the state of each running node.
 */
function preventUnplannedElections(protocol: RaftProtocol, states: Map<string, State>): RaftProtocol {
  const isElectionNeeded = ({ role, peers, currentTerm }: State): boolean =>
    (role.kind !== 'candidate' || states.size > (peers.length + 1) / 2) &&
    ![...states.values()].some((other) => other.role.kind === 'leader' && other.currentTerm >= currentTerm);
  return {
    ...protocol,
    start(me, peers, saved, world) {
      const state = protocol.start(me, peers, saved, world);
      states.set(me, state);
      return state;
    },
    onTimer(state, timer, world) {
      // Turns off CheckQuorum.
      state.quorumRepliedAt = {};
      if (timer !== 'election' || isElectionNeeded(state)) protocol.onTimer(state, timer, world);
      else world.setTimer(timer, electionTimeout.min, electionTimeout.max);
    },
  };
}

export async function startTestCluster(options: ClusterOptions = {}): Promise<Cluster> {
  const { size = 3, stages: stageOverrides, hasRestarts, ...api } = options;
  const folder = mkdtempSync(join(tmpdir(), 'weekend-api-'));
  const ids = Array.from({ length: size }, (_, i) => `n${i + 1}`);
  const running = new Map<string, RunningNode>();
  /** The current address of each node for its peers. It changes when a node restarts; the HTTP address does not. */
  const peerAddresses: Record<string, HostPort> = Object.fromEntries(ids.map((id) => [id, { ...anyPort }]));
  const httpAddresses = new Map<string, HostPort>();
  const raftStates = new Map<string, State>();
  const observers = new Set<() => void>();

  async function start(id: string): Promise<void> {
    const peers = Object.fromEntries(ids.filter((peer) => peer !== id).map((peer) => [peer, peerAddresses[peer]]));
    const node = await runNode({
      id,
      protocol: preventUnplannedElections(await deploy({ ...stages, ...stageOverrides }), raftStates),
      describe,
      whyNotReady,
      peers: peers as Record<string, HostPort>,
      data: join(folder, id),
      logStore,
      listen: anyPort,
      http: httpAddresses.get(id) ?? { ...anyPort, port: hasRestarts ? await freePort() : 0 },
      // Each cluster has its own key, because a node of another test can get the port of a crashed node.
      clusterKey: `the key of ${folder}`,
      gateway: (handle) => openGateway(handle, { holdTimeout: 120_000, ...api }),
    });
    Object.assign(peerAddresses[id] as HostPort, { port: node.listen.port });
    httpAddresses.set(id, node.http as HostPort);
    running.set(id, node);
    node.watch(() => {
      for (const observe of observers) observe();
    });
    void node.stopped.then((failure) => failure && console.error(failure.message));
  }

  /** Calls `observe` after each change of a node, until it returns a value that is not `undefined`. Resolves to this value. */
  const waitFor = <T>(observe: () => T | undefined) =>
    new Promise<T>((resolve) => {
      const check = () => {
        const result = observe();
        if (result === undefined) return;
        observers.delete(check);
        resolve(result);
      };
      observers.add(check);
      check();
    });

  await Promise.all(ids.map(start));
  onTestFinished(async () => {
    await Promise.all([...running.values()].map((node) => node.stop()));
    rmSync(folder, { recursive: true, force: true });
  });

  return {
    ids,
    node: (id) => running.get(id) as RunningNode,
    at: (id) => formatHostPort(httpAddresses.get(id) as HostPort),
    leader: () =>
      waitFor(() => {
        const states = [...running.values()].map((node) => node.status().state);
        const [first] = states;
        const leader = String(first?.leader);
        const agreed = states.every((state) => state.leader === leader && state.term === first?.term);
        return agreed && running.get(leader)?.status().state.role === 'leader' ? leader : undefined;
      }),
    async until(id, condition) {
      await waitFor(() => condition(running.get(id)?.status().state ?? {}) || undefined);
    },
    async crash(id) {
      const node = running.get(id);
      running.delete(id);
      raftStates.delete(id);
      await node?.crash();
    },
    start,
  };
}
