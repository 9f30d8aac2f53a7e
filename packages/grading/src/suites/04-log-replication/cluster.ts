/** Simulates a cluster that replicates a log. Checks the properties of Figure 3 after every step. */

import { type Address, checkHandlers, type Millis } from '@weekend/protocol';
import {
  electionTimeout,
  heartbeatInterval,
  type Index,
  lastIndex,
  noPast,
  type Raft,
  type Replication,
  type State,
  termAt,
} from '@weekend/raft';
import type { CompletedTurn, Simulation } from '@weekend/simulator';
import type { CheckFailed } from '../../check.ts';
import { standing } from '../raft/check.ts';
import { RaftCluster, type Setting, statesUp } from '../raft/cluster.ts';
import { findBrokenProperty } from '../raft/figure-3.ts';
import { formatRun } from '../raft/format-run.ts';
import { otherStages } from '../raft/other-stages.ts';
import { plainReplication } from '../raft/plain-replication.ts';
import { failure } from './check.ts';
import { appliedBy, createRequest, findWronglyApplied } from './recording-client.ts';
import { replicationNode } from './test-nodes.ts';
import type { NodeState } from './texts/runs.en.ts';

/** The maximum number of steps per node between two heartbeats. A cluster that needs more sends messages in an endless loop. */
const stepsPerHeartbeat = 400;

/** Only every 25th run checks the handlers, because this check takes two thirds of a run's time. */
const inspectEvery = 25;

export class Cluster extends RaftCluster {
  readonly sim: Simulation<Raft>;
  /** The number of entries and of AppendEntries messages that were sent, including repeated ones. */
  costs = { entries: 0, appends: 0 };
  protected readonly story = formatRun;
  readonly #past = noPast();
  /** For each node: the number of correctly applied entries, and its `commitIndex`. */
  readonly #applied: Record<Address, { count: Index; commit: Index }> = {};

  /** `plain`: the nodes that run `plainReplication` instead of the student's code. */
  constructor(stage: Replication, setting: Setting, plain: readonly Address[] = []) {
    super();
    this.sim = this.start(setting, (name) => {
      const replication = plain.includes(name) ? plainReplication : stage;
      const node = replicationNode(replication, otherStages());
      return setting.seed % inspectEvery === 0 && replication === stage ? checkHandlers(node) : node;
    });
  }

  /** A client sends a write to any node. */
  ask(node: Address, value: string): void {
    this.sim.inject('c1', node, createRequest(value));
  }

  /**
   * Runs until all running nodes follow one leader. The nodes use the reference solution of the election, unless
   * `--lineup` names another file.
   */
  settles(): State {
    const ms = 100 * electionTimeout.max;
    this.passes(ms, () => this.leader() !== undefined);
    const leader = this.leader();
    if (!leader) throw failure('no-leader', { ms, nodes: this.#describe() });
    return leader;
  }

  /** Waits at most `heartbeats` until every running node has applied the leader's whole log. */
  agreesWithin(heartbeats: number): void {
    const agrees = () => this.leader() !== undefined && this.#upToDate().length === statesUp(this.sim).length;
    this.passes(heartbeats * heartbeatInterval, agrees);
    if (agrees()) return;
    throw failure('not-committed-everywhere', { heartbeats, nodes: this.#describe(), applied: this.#upToDate() });
  }

  /** Returns the nodes that have applied the leader's whole log. */
  #upToDate(): Address[] {
    const log = this.leader()?.log;
    return log ? statesUp(this.sim).flatMap((state) => (appliedBy(state) >= lastIndex(log) ? [state.me] : [])) : [];
  }

  forgetCosts(): void {
    this.costs = { entries: 0, appends: 0 };
  }

  #describe(): NodeState[] {
    return statesUp(this.sim).map((state) => ({
      ...standing(state),
      last: state.log.length,
      commit: state.commitIndex,
    }));
  }

  protected nextPeriod(end: Millis) {
    const [steps, ms] = [stepsPerHeartbeat * this.sim.nodes.length, heartbeatInterval];
    const until = Math.min(end, this.sim.now + ms);
    return { until, steps, tooManySteps: () => failure('too-many-steps', { steps, ms }) };
  }

  protected findViolation(
    state: State,
    { sends, call }: CompletedTurn<Raft>,
    sim: Simulation<Raft>,
  ): CheckFailed | undefined {
    const { me: node } = state;
    if (call.kind === 'start') delete this.#applied[node];
    for (const { message } of sends)
      if (message.kind === 'AppendEntries') {
        this.costs.appends++;
        this.costs.entries += message.entries.length;
      }
    return (
      findBrokenProperty(state, statesUp(sim), this.#past) ?? this.#committed(state, sim) ?? this.#appliedInOrder(state)
    );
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
