/** Simulates a cluster that replicates a log. Checks the properties of Figure 3 after every step. */
import { type Address, checkHandlers, type Millis, type Protocol } from '@weekend/protocol';
import {
  electionSafety,
  electionTimeout,
  heartbeatInterval,
  type Index,
  type Invariant,
  lastIndex,
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  noPast,
  type Raft,
  type Replication,
  type State,
  stateMachineSafety,
  termAt,
} from '@weekend/raft';
import type { CompletedTurn, Fault, Network, Simulation } from '@weekend/simulator';
import type { CheckFailed } from '../check.ts';
import { raftFailure, standing } from '../raft/check.ts';
import { formatRun } from '../raft/format-run.ts';
import { otherStages } from '../raft/other-stages.ts';
import { plainReplication } from '../raft/plain-replication.ts';
import type { Run, SimulateOptions } from '../run.ts';
import { failure } from './check.ts';
import { appliedBy, createRequest, findWronglyApplied } from './recording-client.ts';
import { replicationNode } from './test-nodes.ts';
import type { NodeState } from './texts/runs.en.ts';

export interface Setting {
  seed: number;
  simulate: SimulateOptions<Raft>;
  nodes: readonly Address[];
  /** The nodes that run `plainReplication` instead of the student's code. */
  plain?: readonly Address[];
  network?: Network;
  plan?: readonly Fault[];
}

const figure3: readonly Invariant[] = [
  electionSafety,
  leaderAppendOnly,
  logMatching,
  stateMachineSafety,
  leaderCompleteness,
];

/** The maximum number of steps per node between two heartbeats. A cluster that needs more sends messages in an endless loop. */
const stepsPerHeartbeat = 400;

/** Only every 25th run checks the handlers, because this check takes two thirds of a run's time. */
const inspectEvery = 25;

export class Cluster {
  readonly sim: Simulation<Raft>;
  /** The number of entries and of AppendEntries messages that were sent, including repeated ones. */
  costs = { entries: 0, appends: 0 };
  readonly #past = noPast();
  /** The first broken rule, if any. It is stored here because the simulation keeps only its message. */
  #broken: CheckFailed | undefined;
  /** For each node: the number of correctly applied entries, and its `commitIndex`. */
  readonly #applied: Record<Address, { count: Index; commit: Index }> = {};

  constructor(stage: Replication, { nodes, plain = [], simulate, ...options }: Setting) {
    const isInspected = options.seed % inspectEvery === 0;
    const nodeOf = (name: Address): Protocol<Raft> => {
      const replication = plain.includes(name) ? plainReplication : stage;
      const node = replicationNode(replication, otherStages());
      return isInspected && replication === stage ? checkHandlers(node) : node;
    };
    this.sim = simulate({
      ...options,
      nodes: Object.fromEntries(nodes.map((name) => [name, nodeOf(name)])),
      afterTurn: (node, sim, taken) => {
        this.#broken = this.#findViolation(node, sim, taken);
        return this.#broken?.message;
      },
    });
  }

  /** The run, in the form that `trySeeds` needs. */
  run(act: () => void): Run<Raft> {
    return {
      sim: this.sim,
      act,
      fewest: Math.min(3, this.sim.nodes.length),
      verdict: () => this.#broken,
      story: formatRun,
    };
  }

  /** A client sends a write to any node. */
  ask(node: Address, value: string): void {
    this.sim.inject('c1', node, createRequest(value));
  }

  passes(time: Millis): void {
    this.#run(Math.ceil(this.sim.now + time));
  }

  /** Runs until the condition is true, at most for `timeout`. Returns whether it became true. */
  comes(timeout: Millis, when: () => boolean): boolean {
    this.#run(Math.ceil(this.sim.now + timeout), when);
    return when();
  }

  /**
   * Runs until all running nodes follow one leader. The nodes use the reference solution of the election, unless
   * `--lineup` names another file.
   */
  settles(): State {
    const ms = 100 * electionTimeout.max;
    this.comes(ms, () => this.leader() !== undefined);
    const leader = this.leader();
    if (!leader) throw failure('no-leader', { ms, nodes: this.describe() });
    return leader;
  }

  /** Returns the node that all other running nodes follow. */
  leader(): State | undefined {
    const up = this.up();
    const leader = up.find(({ role }) => role.kind === 'leader');
    const follows = ({ me, role, currentTerm }: State) =>
      currentTerm === leader?.currentTerm &&
      (me === leader.me || (role.kind === 'follower' && role.leader === leader.me));
    return up.every(follows) ? leader : undefined;
  }

  /** Returns whether every running node has applied the leader's whole log. */
  agrees(): boolean {
    return this.leader() !== undefined && this.upToDate().length === this.up().length;
  }

  /** Returns the nodes that have applied the leader's whole log. */
  upToDate(): Address[] {
    const log = this.leader()?.log;
    return log ? this.up().flatMap((state) => (appliedBy(state) >= lastIndex(log) ? [state.me] : [])) : [];
  }

  forgetCosts(): void {
    this.costs = { entries: 0, appends: 0 };
  }

  up(): State[] {
    return statesUp(this.sim);
  }

  describe(): NodeState[] {
    return this.up().map((state) => ({ ...standing(state), last: state.log.length, commit: state.commitIndex }));
  }

  /** Runs until `end`, in whole milliseconds. The simulation rounds other times, so it could stop just before `end` again and again. */
  #run(end: Millis, when?: () => boolean): void {
    const steps = stepsPerHeartbeat * this.sim.nodes.length;
    while (!when?.() && this.sim.now < end) {
      const until = Math.min(end, this.sim.now + heartbeatInterval);
      const stopped = this.sim.run({ until, steps, ...(when && { when }) });
      if (stopped === 'broken') throw this.#broken;
      if (stopped === 'quiet') return;
      // A handler threw: `run.ts` reports its error instead of this failure.
      if (stopped === 'failed' || stopped === 'steps')
        throw failure('too-many-steps', { steps, ms: heartbeatInterval });
    }
  }

  #findViolation(node: Address, sim: Simulation<Raft>, { sends, call }: CompletedTurn<Raft>): CheckFailed | undefined {
    const state = sim.state(node) as State;
    if (call.kind === 'start') delete this.#applied[node];
    for (const { message } of sends)
      if (message.kind === 'AppendEntries') {
        this.costs.appends++;
        this.costs.entries += message.entries.length;
      }
    const others = statesUp(sim).filter(({ me }) => me !== node);
    for (const { find } of figure3) {
      const violation = find(state, others, this.#past);
      if (violation) return raftFailure(violation);
    }
    return this.#committed(state, sim) ?? this.#appliedInOrder(state);
  }

  /** §5.3: when a leader commits an entry, a majority must have it on disk. */
  #committed(state: State, sim: Simulation<Raft>): CheckFailed | undefined {
    const { me, role, commitIndex: index, currentTerm, log, peers } = state;
    const before = this.#applied[me]?.commit ?? 0;
    if (role.kind !== 'leader' || index <= before) return undefined;
    const term = termAt(log, index);
    const holders = [me, ...peers].filter((node) => termAt(sim.disk(node).log ?? [], index) === term);
    const size = peers.length + 1;
    if (holders.length > size / 2) return undefined;
    return failure('committed-without-majority', { node: me, term: currentTerm, size, index, holders });
  }

  #appliedInOrder(state: State): CheckFailed | undefined {
    const { me: node, commitIndex: after } = state;
    const { count, commit: before } = (this.#applied[node] ??= { count: 0, commit: 0 });
    this.#applied[node] = { count: appliedBy(state), commit: after };
    if (after < before) return failure('commit-index-decreased', { node, before, after });
    return findWronglyApplied(state, count);
  }
}

const statesUp = (sim: Simulation<Raft>): State[] => sim.nodes.flatMap((node) => sim.state(node) ?? []);
