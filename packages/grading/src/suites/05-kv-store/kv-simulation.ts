/**
 * Simulates nodes with the student's stage, and clients that continue despite all faults. Checks Figure 3 after each
 * handler call, and the history at the end.
 */

import { type Address, checkHandlers, type Millis, type Protocol, type Trace } from '@weekend/protocol';
import type { KeyValue, Raft, State } from '@weekend/raft';
import { findMissingFeatures, lastTerm, noPast } from '@weekend/raft';
import type { Fault, Network, Simulation } from '@weekend/simulator';
import { CheckFailed } from '../../check.ts';
import { maxEventLines } from '../../failures/shorten-trace.ts';
import type { Run, SimulateOptions } from '../../run.ts';
import type { Story } from '../../suite.ts';
import { findBrokenProperty } from '../raft/figure-3.ts';
import { names } from '../raft/messages.ts';
import { otherStages } from '../raft/other-stages.ts';
import { check, failure } from './check.ts';
import { findDataDifference } from './client-invariants.ts';
import { formatRequest } from './client-requests.ts';
import { formatClientHistory } from './format-history.ts';
import { judge } from './history.ts';
import { storeNode } from './node.ts';
import { type Client, type ClientOptions, type KvShape, simulatedClient } from './simulated-client.ts';

export interface Setting {
  seed: number;
  simulate: SimulateOptions<KvShape>;
  nodes: number;
  clients: number;
  network: Network;
  plan?: readonly Fault[];
  clientOptions: Omit<ClientOptions, 'nodes'>;
  /** Another rule that is checked together with Figure 3. `state`: the node whose handler has run. */
  checkNode?(state: State): CheckFailed | undefined;
}

/** Lets the nodes of a cluster run different stages: returns the protocol of the node `name`. */
export type NodeFactory = (name: Address) => Protocol<Raft>;

/**
 * `checkHandlers` runs every handler twice. That takes two thirds of the time of a random run, so only every 35th
 * random run uses it. Most scenarios use it too.
 */
const inspectEvery = 35;

/** The maximum number of steps per millisecond. A cluster that needs more sends messages in an endless loop. */
const stepsPerMs = 30;

/** The maximum number of events in a report. For a longer run, the report contains only the clients' history. */
const mostEvents = 400;

/** The time limit for the replies to all clients after the last fault, in milliseconds. */
const patience = 3_000;

/** How long the nodes get to apply the same entries before their data is compared, in milliseconds. */
const catchUpTime = 600;

export class KvSimulation {
  readonly sim: Simulation<KvShape>;
  readonly nodes: readonly Address[];
  readonly #clients: readonly Address[];
  readonly #checkNode: Setting['checkNode'];
  readonly #past = noPast();
  /** For each node: a summary of its state at the last check of Figure 3. */
  readonly #checked = new Map<Address, readonly unknown[]>();
  #proof: Story = { story: [] };
  /** The first broken property of Figure 3, or the first failure of `checkNode`. */
  #broken: CheckFailed | undefined;

  constructor(
    stage: KeyValue | NodeFactory,
    { nodes, clients, clientOptions, simulate, checkNode, ...options }: Setting,
  ) {
    this.#checkNode = checkNode;
    this.nodes = names(nodes);
    this.#clients = Array.from({ length: clients }, (_, i) => `c${i + 1}`);
    const nodeOf = typeof stage === 'function' ? stage : () => storeNode(stage, otherStages());
    const isInspected = options.seed % inspectEvery === 0;
    const node = (name: Address) => amongNodes(isInspected ? checkHandlers(nodeOf(name)) : nodeOf(name), this.nodes);
    const features = typeof stage === 'function' ? {} : { avoided: findMissingFeatures(stage) };
    const someone = simulatedClient({ ...clientOptions, ...features, nodes: this.nodes });
    this.sim = simulate({
      ...options,
      plan: amongNodesOnly(options.plan ?? [], this.nodes),
      afterTurn: (name, sim) => (this.nodes.includes(name) ? this.#checkLogs(name, sim) : undefined),
      nodes: Object.fromEntries([
        ...this.nodes.map((name) => [name, node(name)] as const),
        ...this.#clients.map((name) => [name, someone] as const),
      ]),
    });
  }

  /** Returns a run for `trySeeds`, which repeats it with many seeds. `act` controls the cluster and its clients. */
  run(act: () => void): Run<KvShape> {
    return { sim: this.sim, act, verdict: () => this.#verdict(), story: (trace) => this.#story(trace) };
  }

  passes(time: Millis): void {
    this.within(time, () => false);
  }

  /** Lets at most `time` milliseconds pass, until a condition is true. Returns whether it became true. */
  within(time: Millis, holds: () => boolean): boolean {
    const end = Math.ceil(this.sim.now + time);
    const steps = Math.ceil(end - this.sim.now) * stepsPerMs + 1000;
    const stopped = this.sim.run({ until: end, steps, when: holds });
    if (stopped === 'broken') throw this.#broken;
    // A handler threw an error. `run.ts` reports that error instead of this message.
    if (stopped === 'failed') throw new CheckFailed('A handler threw an error.');
    check(stopped !== 'steps', 'too-many-steps', { steps, ms: Math.round(time) });
    return holds();
  }

  /** Checks the end of a run: every client has its reply, all state machines are equal, and the history is linearizable. */
  ends(): void {
    this.within(patience, () => this.clients.every(({ waiting }) => waiting === null));
    for (const { me: client, waiting } of this.clients)
      if (waiting) throw failure('client-without-reply', { client, request: formatRequest(waiting.ask), ms: patience });
    const end = () => this.states.every(({ lastApplied }) => lastApplied === this.states[0]?.lastApplied);
    // Waits only briefly, because a node that was removed from the cluster never catches up.
    this.within(catchUpTime, end);
    const mistake = findDataDifference(this.states) ?? this.#verdict();
    if (mistake) throw mistake;
    for (const { me, seen } of this.clients)
      for (const { ask, answer } of seen)
        check(answer.kind !== 'expired', 'expired-session', { client: me, request: formatRequest(ask) });
  }

  get clients(): Client[] {
    return this.#clients.flatMap((name) =>
      this.sim.nodes.includes(name) ? ((this.sim.state(name) as Client) ?? []) : [],
    );
  }

  /** The states of the running nodes. */
  get states(): State[] {
    return this.#statesIn(this.sim);
  }

  /** Returns the current leader. If there are two, returns the one with the newer term. */
  get leader(): State | undefined {
    const leaders = this.states.filter(({ role }) => role.kind === 'leader');
    return leaders.sort((a, b) => b.currentTerm - a.currentTerm)[0];
  }

  /** Finds a wrong commit at once. Later writes to the same keys would hide it from the checks at the end. */
  #checkLogs(node: Address, sim: Simulation<KvShape>): string | undefined {
    const state = sim.state(node) as State;
    const summary = [state.currentTerm, state.role.kind, state.commitIndex, state.log.length, lastTerm(state.log)];
    // Most calls change nothing that Figure 3 is about.
    if (this.#checked.get(node)?.every((value, i) => value === summary[i])) return undefined;
    this.#checked.set(node, summary);
    this.#broken ??= findBrokenProperty(state, this.#statesIn(sim), this.#past) ?? this.#checkNode?.(state);
    return this.#broken?.message;
  }

  #statesIn(sim: Simulation<KvShape>): State[] {
    return this.nodes
      .filter((name) => sim.nodes.includes(name) && sim.isUp(name))
      .map((name) => sim.state(name) as State);
  }

  /** Checks the clients' history so far. A mistake in it cannot be corrected by later events. */
  #verdict(): CheckFailed | undefined {
    const judgement = judge(this.clients);
    this.#proof = judgement ?? { story: [] };
    return this.#broken ?? judgement?.failure;
  }

  #story(trace: Trace<KvShape>): Story {
    const isClient = (event: Trace<KvShape>[number]) => 'node' in event && this.#clients.includes(event.node);
    const { story, sentences } = this.#proof;
    const ofNodes = trace.filter((event) => !isClient(event)) as Trace<Raft>;
    const happened = formatClientHistory(trace as Trace<Raft>, maxEventLines - story.length, ofNodes);
    if (story.length === 0) return happened;
    // The clients' history is clearer than the events. Only `replay` shows them, and only for a short run.
    return {
      story: trace.length > mostEvents ? story : [...story, ...happened.story],
      sentences: sentences?.map((each) => ({ ...each, source: trace.at(-1) })),
    };
  }
}

/** Returns the protocol with a shorter list of peers: only the cluster's nodes, without the clients. */
function amongNodes(protocol: Protocol<Raft>, nodes: readonly Address[]): Protocol<KvShape> {
  const node = protocol as unknown as Protocol<KvShape>;
  const peersOf = (me: Address) => nodes.filter((name) => name !== me);
  return { ...node, start: (me, _peers, saved, world) => node.start(me, peersOf(me), saved, world) };
}

/** Limits partitions to the nodes, so that clients can reach both sides. */
const amongNodesOnly = (plan: readonly Fault[], nodes: readonly Address[]): Fault[] =>
  plan.flatMap((fault) => {
    if (fault.kind !== 'partition') return [fault];
    const groupOf = (name: Address) => fault.groups.findIndex((group) => group.includes(name));
    const pairs = nodes.flatMap((from) => nodes.map((to) => ({ from, to })));
    const apart = pairs.filter(({ from, to }) => groupOf(from) !== groupOf(to));
    return apart.map((pair): Fault => ({ at: fault.at, kind: 'cut', ...pair }));
  });
