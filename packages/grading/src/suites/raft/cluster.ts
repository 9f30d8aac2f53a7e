/** A simulated cluster of Raft nodes. Checks the invariants of a stage after every handler call. */
import type { Address, Millis, Protocol } from '@weekend/protocol';
import type { Raft, State } from '@weekend/raft';
import type { CompletedTurn, Options, Simulation } from '@weekend/simulator';
import type { CheckFailed } from '../../check.ts';
import type { Run, SimulateOptions } from '../../run.ts';

export interface Setting extends Pick<Options<Raft>, 'network' | 'plan' | 'saved'> {
  seed: number;
  simulate: SimulateOptions<Raft>;
  nodes: readonly Address[];
}

export abstract class RaftCluster {
  abstract readonly sim: Simulation<Raft>;
  protected abstract readonly story: Run<Raft>['story'];
  /** The first mistake that an invariant has found. The simulation only stores its text. */
  #broken: CheckFailed | undefined;

  protected abstract findViolation(
    state: State,
    turn: CompletedTurn<Raft>,
    sim: Simulation<Raft>,
  ): CheckFailed | undefined;

  /** Returns the next period before `end`, and its maximum number of steps. More steps mean an endless loop of messages. */
  protected abstract nextPeriod(end: Millis): { until: Millis; steps: number; tooManySteps(): CheckFailed };

  protected start(
    { nodes, simulate, ...options }: Setting,
    protocolOf: (node: Address) => Protocol<Raft>,
  ): Simulation<Raft> {
    return simulate({
      ...options,
      nodes: Object.fromEntries(nodes.map((node) => [node, protocolOf(node)])),
      afterTurn: (node, sim, turn) => {
        this.#broken = this.findViolation(sim.state(node) as State, turn, sim);
        return this.#broken?.message;
      },
    });
  }

  /** Returns the run in the form that `trySeeds` needs. */
  run(act: () => void, fewest = Math.min(3, this.sim.nodes.length)): Run<Raft> {
    return { sim: this.sim, act, fewest, verdict: () => this.#broken, story: this.story };
  }

  /** Lets `time` pass, or less if `when` becomes true. */
  passes(time: Millis, when?: () => boolean): void {
    const end = Math.ceil(this.sim.now + time);
    this.runUntil(() => end, when);
  }

  /** Returns the node that all other running nodes follow. */
  leader(): State | undefined {
    const up = statesUp(this.sim);
    const leader = up.find(({ role }) => role.kind === 'leader');
    return leader && up.every((node) => node === leader || follows(node, leader)) ? leader : undefined;
  }

  /** `end` can grow, and is in whole milliseconds. The simulation rounds other times, so it might never reach them. */
  protected runUntil(end: () => Millis, when?: () => boolean): void {
    while (!when?.() && this.sim.now < end()) {
      const { until, steps, tooManySteps } = this.nextPeriod(end());
      const stopped = this.sim.run({ until, steps, ...(when && { when }) });
      if (stopped === 'quiet') return;
      if (stopped === 'broken') throw this.#broken;
      // If a handler threw, `run.ts` reports its error instead of this failure.
      if (stopped === 'failed' || stopped === 'steps') throw tooManySteps();
    }
  }
}

export const statesUp = (sim: Simulation<Raft>): State[] =>
  sim.nodes.map((node) => sim.state(node)).filter((state) => state !== undefined);

export const follows = ({ role, currentTerm }: State, leader: State): boolean =>
  currentTerm === leader.currentTerm && role.kind === 'follower' && role.leader === leader.me;
