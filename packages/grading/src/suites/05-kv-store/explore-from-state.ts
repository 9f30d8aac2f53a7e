/** Brings a cluster to a dangerous state, then explores every order of the events that can follow. */
import type { Injection, NodeStart } from '@weekend/explorer';
import { type Address, copyPlainData, type Trace } from '@weekend/protocol';
import type { ClientOperation, KeyValue, Raft } from '@weekend/raft';
import { encodeState } from '@weekend/trace-view/words';
import { type ExploredRule, everyOrder, searchOnly } from '../../exhaustive.ts';
import { maxEventLines } from '../../failures/shorten-trace.ts';
import { ignoreUnwrittenHandlers } from '../../ignore-unwritten.ts';
import type { RuleViolation, Story } from '../../suite.ts';
import { boundedNode } from './bounded-node.ts';
import { type ClientKnowledge, initialKnowledge } from './client-invariants.ts';
import { noSession } from './client-requests.ts';
import { type Cluster, kvScenario, runScenarios } from './cluster.ts';
import { formatClientHistory, formatEntry } from './format-history.ts';
import { type Needs, storeNode } from './node.ts';

export interface StartingState {
  needs: Needs;
  /** Brings three nodes, whose leader is n1, to the state from which the explorer starts. */
  begin(cluster: Cluster): void;
  /** The line in the failure report about a client that waits for a reply, such as `c3 waits at n1: get x (consistent)`. */
  waiting?: string;
  /** For each running node: the nodes from which it receives messages. A node that is not listed is stopped. */
  links: Readonly<Record<Address, readonly Address[]>>;
  /** The requests of the clients. Each client sends one. */
  requests: readonly Injection<Raft>[];
  /** The value of x that was acknowledged last. */
  latest: string;
  invariants: readonly ExploredRule<Raft, ClientKnowledge>[];
}

export const requests = (from: Address, to: Address, ask: ClientOperation, id = noSession): Injection<Raft> => ({
  from,
  to,
  message: { kind: 'Request', id, ask },
});

export function exploreFromState(stage: KeyValue, situation: StartingState): RuleViolation | undefined {
  const { needs, begin, links, latest, invariants } = situation;
  let begun: Cluster | undefined;
  const act = (cluster: Cluster) => {
    begin(cluster);
    begun = cluster;
  };
  const broken = runScenarios(stage, needs, [kvScenario(3, act)]);
  if (broken || !begun) return broken;
  const cluster = begun;
  const clients = situation.requests.map(({ from }) => from);
  // Limits the rounds in which a leader confirms its leadership, because it may start them even without a read.
  const rounds = Object.fromEntries(Object.keys(links).map((me) => [me, cluster.state(me).kv.round]));
  const node = storeNode(ignoreUnwrittenHandlers(stage, needs.handlers));
  return everyOrder<Raft, ClientKnowledge>(
    {
      budget: searchOnly,
      nodes: Object.fromEntries(
        Object.entries(links).map(([me, hears]) => [me, boundedNode(node, [...hears, ...clients])]),
      ),
      start: startOf(cluster, situation),
      injections: situation.requests,
      within: ({ me, currentTerm, kv }) => currentTerm <= 2 && !(kv.round > (rounds[me] ?? 0) + 2),
      past: initialKnowledge(latest),
      invariants,
    },
    (trace) => tellFrom(cluster, situation, trace),
  );
}

/** Returns the initial state for the explorer. No node can start an election from here. */
function startOf({ sim }: Cluster, { links }: StartingState) {
  const nodes = Object.keys(links).map((me): [Address, NodeStart<Raft>] => {
    const state = copyPlainData(sim.state(me) as Raft['State']);
    const { currentTerm, votedFor, log } = state;
    const timers = sim.timers(me).flatMap(({ timer }) => (timer === 'confirm' ? [timer] : []));
    return [me, { state, saved: { currentTerm, votedFor, log }, timers }];
  });
  const packets = sim.packets
    .filter(({ from, to }) => links[from]?.includes(to))
    .map(({ from, to, message }) => ({ from, to, message }));
  return { nodes: Object.fromEntries(nodes), packets };
}

/** Formats the events, with the initial state of each node. */
function tellFrom({ sim }: Cluster, { links, waiting }: StartingState, trace: Trace<Raft>): Story {
  const before = Object.keys(links).map((node) => {
    const state = sim.state(node) as Raft['State'];
    const { role, currentTerm, log, commitIndex } = state;
    const entries = log.map((entry, i) => formatEntry(entry, i + 1)).join(', ');
    const short = `${node}@${currentTerm} ${role.kind}, log [${entries}], committed ${commitIndex}`;
    return { short, text: encodeState(node, state) };
  });
  if (waiting !== undefined) before.push({ short: waiting, text: waiting });
  const { story, sentences = [] } = formatClientHistory(trace, maxEventLines - before.length);
  return { story: [...before.map(({ short }) => short), ...story], sentences: [...before, ...sentences] };
}
