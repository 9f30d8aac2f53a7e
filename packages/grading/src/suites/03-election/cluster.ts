/** A simulated cluster of the student's nodes, which can wait for a leader. */

import { type Address, checkHandlers, type Millis } from '@weekend/protocol';
import {
  type Election,
  electionSafety,
  electionTimeout,
  heartbeatInterval,
  noPast,
  type Raft,
  type State,
} from '@weekend/raft';
import type { CompletedTurn, Simulation } from '@weekend/simulator';
import type { CheckFailed } from '../../check.ts';
import { raftFailure, standing } from '../raft/check.ts';
import { follows, RaftCluster, type Setting, statesUp } from '../raft/cluster.ts';
import { formatElectionRun } from '../raft/format-run.ts';
import { check, failure } from './check.ts';
import { maxElectionWait } from './election-timeouts.ts';
import { electionRestriction, oneVoteATerm, termsOnlyIncrease, type Votes } from './invariants.ts';
import { electionNode } from './node.ts';
import type { NoLeader } from './texts/runs.en.ts';

/** The time limit for electing a leader, as a multiple of the longest election timeout that the nodes have set. */
const maxTimeouts = 100;

/**
 * The maximum number of steps: a constant, and more for each millisecond. A cluster that exceeds it sends messages in an endless
 * loop. The constant is for a paused node that continues and handles many messages at once.
 */
const stepsAtOnce = 5_000;
const stepsPerMs = 15;

/**
 * Checking the handlers takes two thirds of a run's time, so only every 15th random run does this. Every scenario does
 * it too.
 */
const checkHandlersEvery = 15;

export class Cluster extends RaftCluster {
  readonly sim: Simulation<Raft>;
  protected readonly story = formatElectionRun;
  #longestTimeout: Millis = electionTimeout.max;
  readonly #past = noPast();
  readonly #votes: Votes = {};
  readonly #sentTerms: Record<Address, number> = {};

  constructor(stage: Election, setting: Setting) {
    super();
    const plain = electionNode(stage);
    const protocol = setting.seed % checkHandlersEvery === 0 ? checkHandlers(plain) : plain;
    this.sim = this.start(setting, () => protocol);
  }

  /** Runs until all running nodes follow one leader, and returns it. */
  settles(): State {
    const began = this.sim.now;
    let closest: NoLeader['closest'] = null;
    this.runUntil(
      () => Math.ceil(began + maxTimeouts * this.#longestTimeout),
      () => {
        if (this.leader()) return true;
        for (const moment of this.#leaders())
          if (!closest || moment.followers.length > closest.followers.length) closest = moment;
        return false;
      },
    );
    const leader = this.leader();
    if (leader) return leader;
    const ms = Math.round(this.sim.now - began);
    throw failure('no-leader', { ms, nodes: this.#standings(), closest, timeouts: maxTimeouts });
  }

  /** Lets some heartbeats pass, during which the leader must not change. */
  stays(heartbeats: number): void {
    const { me, currentTerm } = this.settles();
    this.passes(heartbeats * heartbeatInterval);
    const after = this.leader();
    if (after?.me === me && after.currentTerm === currentTerm) return;
    check(false, 'leader-lost', { leader: me, term: currentTerm, heartbeats, nodes: this.#standings() });
  }

  /** Waits for `count` times the longest timeout that the nodes have set. */
  passesTimeouts(count: number): void {
    this.passes(count * this.#longestTimeout);
  }

  protected nextPeriod(end: Millis) {
    const until = Math.min(end, this.sim.now + this.#longestTimeout);
    const ms = Math.ceil(until - this.sim.now);
    const steps = stepsAtOnce + ms * stepsPerMs;
    return { until, steps, tooManySteps: () => failure('too-many-steps', { steps, ms }) };
  }

  /** Returns each leader with the nodes that follow it now. */
  #leaders(): NonNullable<NoLeader['closest']>[] {
    const up = statesUp(this.sim);
    return up
      .filter(({ role }) => role.kind === 'leader')
      .map((leader) => ({
        ms: Math.round(this.sim.now),
        leader: leader.me,
        term: leader.currentTerm,
        followers: up.filter((node) => node !== leader && follows(node, leader)).map(({ me }) => me),
      }));
  }

  protected findViolation(state: State, taken: CompletedTurn<Raft>, sim: Simulation<Raft>): CheckFailed | undefined {
    for (const { timer, range } of taken.timers)
      if (timer === 'election' && range)
        this.#longestTimeout = Math.min(maxElectionWait, Math.max(this.#longestTimeout, range.max));
    const violation = electionSafety.find(state, [], this.#past);
    if (violation) return raftFailure(violation);
    return (
      oneVoteATerm(state.me, taken.sends, this.#votes, this.#past.leaders) ??
      termsOnlyIncrease(state, taken, this.#sentTerms) ??
      electionRestriction(state, () => statesUp(sim))
    );
  }

  #standings = () => statesUp(this.sim).map(standing);
}
