/**
 * A cluster for scenarios: nodes that run the student's key-value stage, a network in which a scenario can delay single
 * messages, and clients that send one request each. A message takes one millisecond.
 */

import { type Address, checkHandlers, type Millis } from '@weekend/protocol';
import type { Answer, Index, KeyValue, Message, Raft, Read, RequestId, State, Term, Write } from '@weekend/raft';
import { type MissingFeatures, withoutFeatures } from '@weekend/raft';
import type { Simulation } from '@weekend/simulator';
import { CheckFailed } from '../../check.ts';
import { ignoreUnwrittenHandlers } from '../../ignore-unwritten.ts';
import { longSleep } from '../../long-sleep.ts';
import type { SimulateOptions } from '../../run.ts';
import { trySeeds } from '../../seeds.ts';
import type { RuleViolation } from '../../suite.ts';
import { names } from '../raft/messages.ts';
import { check, event, failure } from './check.ts';
import { formatReply, get, noSession, put } from './client-requests.ts';
import { formatClientHistory } from './format-history.ts';
import { avoidedFeatures, inspectEvery, type Needs, replicationThatStepsDown, storeNode } from './node.ts';
import { clusterLines, type Line, withLines } from './plain-events.ts';
import { type ClientRequest, describe, noReply, recordMessage, waitTogether, wrongValue } from './sent-requests.ts';

export interface KvScenario {
  nodes: readonly Address[];
  /** The first members, if the members can change. */
  voters?: readonly Address[];
  /** The speed of each node's clock. The default is 1. */
  clocks?: Readonly<Record<Address, number>>;
  act(cluster: Cluster): void;
  /** The seed, if the scenario is random. */
  seed?: number;
  /** Whether the scenario has so many requests or nodes that it would take too long to run every handler twice. */
  isLarge?: boolean;
  /** Whether the scenario is left out for a stage without `cas`. Other scenarios then write without the condition. */
  needsCas?: boolean;
}

/** Creates a scenario that begins with the election of n1. */
export const kvScenario = (size: number, act: KvScenario['act']): KvScenario =>
  leaderlessScenario(size, (cluster) => {
    cluster.elects('n1');
    act(cluster);
  });

export const leaderlessScenario: typeof kvScenario = (size, act) => ({ nodes: names(size), act });

/** Like `kvScenario`, for many requests or nodes. */
export const largeScenario: typeof kvScenario = (size, act) => ({ ...kvScenario(size, act), isLarge: true });

/** Runs these scenarios in order and returns the first failure. */
export function runScenarios(stage: KeyValue, needs: Needs, scenes: readonly KvScenario[]): RuleViolation | undefined {
  const avoided = avoidedFeatures(stage, needs);
  const written = ignoreUnwrittenHandlers(stage, needs.handlers);
  let randomScenarios = 0;
  for (const { nodes, act, seed: drawn, isLarge = false, needsCas, ...setting } of scenes) {
    if (needsCas && avoided.has('cas')) continue;
    const isInspected = !isLarge && (drawn === undefined ? nodes.length <= 3 : randomScenarios++ % inspectEvery === 0);
    // The last run of a failed scenario records its events.
    let recorded!: Cluster;
    const broken = trySeeds<Raft>({ seed: drawn ?? 1, seeds: 1 }, (seed, simulate) => {
      const cluster = new Cluster(written, { ...setting, seed, simulate, nodes, isInspected, avoided });
      recorded = cluster;
      return { sim: cluster.sim, act: () => act(cluster), story: formatClientHistory };
    });
    if (broken) return { ...recorded.explain(broken), seed: drawn };
  }
  return undefined;
}

/** Whether a message is delayed. */
export type MessageFilter = (packet: { from: Address; to: Address; message: Message }) => boolean;

interface Setting extends Pick<KvScenario, 'nodes' | 'voters' | 'clocks'> {
  seed: number;
  simulate: SimulateOptions<Raft>;
  /** Whether every handler runs twice, so that the results can be compared. */
  isInspected: boolean;
  avoided: MissingFeatures;
}

/** The maximum number of events in one millisecond. More events mean an endless loop. */
const mostSteps = 1_000;

export class Cluster {
  readonly sim: Simulation<Raft>;
  /** The features that the stage leaves out. `ask` replaces each request that needs one. */
  readonly avoided: MissingFeatures;
  readonly #asked: ClientRequest[] = [];
  /** The changes of the network, which the trace does not contain. */
  readonly #notes: Line[] = [];
  /** For each node: the term of a lost `ConfirmLeader` or reply, until the node asks again. */
  readonly #lostRounds = new Map<Address, Term>();
  #held: MessageFilter = () => false;
  #copies = 1;
  #isSteppingDown = false;

  constructor(stage: KeyValue, { seed, simulate, nodes, voters, clocks = {}, isInspected, avoided }: Setting) {
    this.avoided = avoided;
    const node = storeNode(stage, { replication: replicationThatStepsDown(() => this.#isSteppingDown) }, voters);
    this.sim = simulate({
      seed,
      nodes: Object.fromEntries(nodes.map((name) => [name, isInspected ? checkHandlers(node) : node])),
      network: 'by hand',
      timers: 'by clock',
      plan: Object.entries(clocks).map(([node, rate]) => ({ at: 0, kind: 'skew', node, rate })),
      afterTurn: (node, _sim, { sends }) => {
        for (const { to, message } of sends) if (!nodes.includes(to)) recordMessage(this.#asked, node, to, message);
        if (sends.some(({ message }) => message.kind === 'ConfirmLeader')) this.#lostRounds.delete(node);
        return undefined;
      },
    });
    this.#goOn();
  }

  // Events

  /** Delivers a client's request to a node. Each request is from another client, unless `client` is given. */
  ask(node: Address, ask: Read | Write, id = noSession, client = `c${this.#asked.length + 1}`): ClientRequest {
    const asked = { client, id, ask: withoutFeatures(ask, this.avoided), node, answers: [], attempts: [] };
    this.#asked.push(asked);
    this.askAgain(asked, node);
    return asked;
  }

  /** Delivers the same request again, as after a repeated message or a retry of the client. */
  askAgain(asked: ClientRequest, node: Address): void {
    asked.node = node;
    const { client, id, ask, attempts } = asked;
    attempts.push({ order: this.sim.turns, isLeader: this.leads(node), term: this.sim.state(node)?.currentTerm ?? 0 });
    const isLeased =
      'mode' in ask && ask.mode !== 'stale' && (this.sim.state(node)?.kv.leaseUntil ?? 0) > this.sim.clock(node);
    this.sim.deliver(this.sim.inject(client, node, { kind: 'Request', id, ask }));
    this.#goOn();
    if (isLeased && attempts.length === 1 && asked.answers[0]?.kind === 'read') asked.hasLease = true;
    const { round, reads } = this.sim.state(node)?.kv ?? {};
    if ('mode' in ask && (round || reads?.[0]?.round)) asked.hasRounds = true;
    const other = this.#asked.findLast((each) => waitTogether(each, asked));
    if (other) other.isOneOfSeveral = asked.isOneOfSeveral = true;
  }

  /** Lets `time` milliseconds pass, up to the next whole millisecond. The simulation could stop just before another time. */
  passes(time: Millis): void {
    const end = Math.ceil(this.sim.now + time);
    for (let next = 0; this.sim.now < end;) {
      const stopped = this.sim.run({ until: Math.min(end, Math.max(next, this.sim.now + 1)), steps: mostSteps });
      if (stopped === 'steps') throw failure('too-many-steps', { steps: mostSteps, ms: 1 });
      this.#goOn();
      const { turns } = this.sim;
      this.#carry();
      // If no handler has received a message, nothing happens until the next timer fires.
      if (this.sim.turns === turns) next = Math.ceil(this.sim.nextAt);
    }
  }

  /** Moves the clock of a node ahead, as if it had slept. */
  sleeps(node: Address): void {
    this.sim.suffer({ kind: 'skew', node, rate: 1, ahead: longSleep });
  }

  /** Lets at most `time` milliseconds pass, until a condition is true. Returns whether it became true. */
  within(time: Millis, holds: () => boolean): boolean {
    for (const end = this.sim.now + time; !holds(); this.passes(1)) if (this.sim.now >= end) return false;
    return true;
  }

  /** Delays these messages from now on. All others are delivered, including those that were delayed before. */
  holds(held: MessageFilter, note?: string): void {
    this.#held = held;
    if (note) this.#notes.push({ at: this.sim.trace.length - 0.5, text: note });
  }

  /** Delays the messages of one kind, perhaps only those from or to one node. */
  delays(kind: Message['kind'], end?: 'from' | 'to', node = ''): void {
    const id = end ? ({ from: 'kv-delays-from', to: 'kv-delays-to' } as const)[end] : 'kv-delays';
    const note = event(id, { kind: `\`${kind}\``, node });
    this.holds((packet) => packet.message.kind === kind && (!end || packet[end] === node), note);
  }

  /** Delivers all delayed messages, and does not delay later ones. */
  releases(): void {
    this.holds(() => false, event('kv-network-works'));
  }

  /** Delays all messages between these nodes and the others. */
  disconnects(...nodes: Address[]): void {
    const note = event('kv-disconnects', { nodes: nodes.join(', ') });
    this.holds(({ from, to }) => nodes.includes(from) !== nodes.includes(to), note);
  }

  /** Drops all messages that are still on their way to a node, and does not delay later ones. */
  resetNetwork(): void {
    this.loses(() => true);
    this.releases();
  }

  /** Drops these messages from the network. */
  loses(which: MessageFilter): void {
    for (const packet of this.sim.packets) {
      if (!this.sim.nodes.includes(packet.to) || !which(packet)) continue;
      if (packet.message.kind === 'ConfirmLeader') this.#lostRounds.set(packet.from, packet.message.term);
      if (packet.message.kind === 'ConfirmLeaderReply') this.#lostRounds.set(packet.to, packet.message.term);
      this.sim.drop(packet);
    }
  }

  /** From now on, delivers each message twice. */
  duplicates(): void {
    this.#copies = 2;
    this.holds(this.#held, event('kv-duplicates'));
  }

  /** Makes a node the leader by an election. */
  elects(node: Address): void {
    this.electsOneOf([node]);
  }

  /**
   * Makes one of these nodes the leader, unless one of them is already the leader. A scenario cannot choose the node: a node that
   * missed an entry does not get the votes of the others (§5.4.1).
   */
  electsOneOf(nodes: readonly Address[]): Address {
    const leader = () => nodes.find((node) => this.leads(node));
    for (let attempt = 0; attempt < 10; attempt++)
      for (const node of nodes) {
        const found = leader();
        if (found !== undefined) return found;
        this.sim.fire(node, 'election');
        this.#goOn();
        this.within(10, () => leader() !== undefined);
      }
    const found = leader();
    check(found !== undefined, 'no-election', { nodes: nodes.join(', ') });
    return found;
  }

  /** Lets a leader step down without a newer term, as a real node does when it reaches no majority. */
  stepsDown(node: Address): void {
    this.#isSteppingDown = true;
    this.sim.fire(node, 'heartbeat');
    this.#isSteppingDown = false;
    this.#goOn();
  }

  /** Lets the leader n1 crash, restart and win the next election. */
  restartsLeader(): void {
    this.sim.crash('n1');
    this.restarts('n1');
    this.elects('n1');
  }

  restarts(node: Address): void {
    this.sim.restart(node);
    this.#goOn();
  }

  // State

  state(node: Address): State {
    const state = this.sim.state(node);
    if (!state) throw new Error(`Cannot read the state of ${node}: the node is down`);
    return state;
  }

  leads(node: Address): boolean {
    return this.sim.state(node)?.role.kind === 'leader';
  }

  // Expectations

  /** Expects an answer within `within` milliseconds. */
  answered(asked: ClientRequest, within: Millis = timeout): Answer {
    this.within(within, () => asked.answers.length > 0);
    const [answer] = asked.answers;
    if (!answer) throw noReply(asked, within, this.sim.state(asked.node), this.#lostRounds.get(asked.node));
    return answer;
  }

  /** Expects that a write succeeds. */
  written(asked: ClientRequest, done?: boolean): Index {
    const answer = this.answered(asked);
    const isRight = answer.kind === 'written' && (done === undefined || answer.done === done);
    const expected = done === undefined ? 'written' : done ? 'done' : 'refused';
    check(isRight, 'wrong-reply', { ...describe(asked), reply: formatReply(answer), expected });
    return answer.index;
  }

  /** Writes through the leader, and waits for the answer. */
  puts(node: Address, write: Write, id?: RequestId): ClientRequest {
    const asked = this.ask(node, write, id);
    this.written(asked, true);
    return asked;
  }

  /** Makes n1 the leader and writes x=old on all nodes. */
  startsWithOldValue(): void {
    this.elects('n1');
    this.puts('n1', put('x', 'old'));
    this.passes(60);
  }

  /** Expects that a read returns this value. */
  reads(asked: ClientRequest, value: string | undefined): void {
    const answer = this.answered(asked);
    check(answer.kind === 'read', 'wrong-reply', { ...describe(asked), reply: formatReply(answer), expected: 'read' });
    this.isFresh(asked, value);
  }

  /** Expects that a stale read of x returns this value. */
  hasValue(node: Address, value: string | undefined): void {
    this.reads(this.ask(node, get('x', 'stale')), value);
  }

  /** Expects a reply from a node that is not the leader: a refusal, or this value if the node asks the leader. */
  refusesOrReads(asked: ClientRequest, value: string | undefined): void {
    const answer = this.answered(asked);
    const named = answer.kind === 'not-leader' ? answer.leader : null;
    const expected = this.sim.nodes.find((node) => this.leads(node)) ?? null;
    check(named !== asked.node, 'wrong-leader-named', { ...describe(asked), found: asked.node, expected });
    this.isFresh(asked, value);
  }

  /** Expects that a read returns this value or gets no answer. */
  isFresh(asked: ClientRequest, value: string | undefined): void {
    for (const answer of asked.answers) {
      if (answer.kind !== 'read') continue;
      const found = answer.pairs[0]?.value;
      if (found !== value) throw wrongValue(asked, found, value, this.#asked);
    }
  }

  /** Replaces the events of a failure by those that explain it. */
  explain(broken: RuleViolation): RuleViolation {
    return withLines(broken, this.sim.trace, (about) => clusterLines(this.sim.trace, this.#notes, about));
  }

  #carry(): void {
    for (const packet of this.sim.packets) {
      if (!this.sim.nodes.includes(packet.to) || this.#held(packet)) continue;
      const copies = [packet];
      while (copies.length < this.#copies) copies.push(this.sim.duplicate(packet));
      for (const each of copies) {
        this.sim.deliver(each);
        this.#goOn();
      }
    }
  }

  #goOn(): void {
    // A handler threw an error. `run.ts` reports that error instead of this message.
    if (this.sim.failure) throw new CheckFailed('A handler threw an error.');
  }
}

/** The time limit for answers in milliseconds. A healthy cluster needs less, even with several heartbeats and retries. */
const timeout: Millis = 500;
