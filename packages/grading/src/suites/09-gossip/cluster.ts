/** Runs a simulated cluster of the student's members and checks it. */

import { formatGossip, type Gossip, gossipNode, type Membership, type State, type Status } from '@weekend/gossip';
import { type Address, checkHandlers, type Millis, type Protocol } from '@weekend/protocol';
import type { Options, Simulation } from '@weekend/simulator';
import { CheckFailed } from '../../check.ts';
import { formatEvents } from '../../failures/format-events.ts';
import { maxEventLines } from '../../failures/shorten-trace.ts';
import type { SimulateOptions } from '../../run.ts';
import { trySeeds } from '../../seeds.ts';
import type { RandomOptions, RuleViolation } from '../../suite.ts';
import { check, failure } from './check.ts';
import { withPlainEvents } from './plain-events.ts';
import { wellFormed } from './well-formed.ts';

export interface Setting extends Pick<Options<Gossip>, 'network' | 'plan'> {
  seed: number;
  simulate: SimulateOptions<Gossip>;
  names: readonly Address[];
}

/** Checking the handlers makes a run several times slower, so only the first runs do this. The scenarios do it too. */
const checkedRuns = 5;

/** The maximum number of steps per member and second. A correct member needs about ten. */
const maxSteps = 400;

/** Tries each seed. `create` returns the cluster of a seed, and the test to run on it. */
export const runClusters = (
  options: RandomOptions,
  create: (seed: number, simulate: SimulateOptions<Gossip>) => [Cluster, () => void],
): RuleViolation | undefined =>
  withPlainEvents(
    trySeeds<Gossip>(options, (seed, simulate) => {
      const [{ sim }, act] = create(seed, simulate);
      const dependsOn = ['members', 'events'];
      return { sim, act, story: (trace) => formatEvents(trace, formatGossip, { lines: maxEventLines, dependsOn }) };
    }),
  );

export class Cluster {
  readonly sim: Simulation<Gossip>;

  constructor(stage: Membership, { names, simulate, ...options }: Setting) {
    const node = wellFormed(gossipNode(stage));
    const protocol = options.seed % checkedRuns === 0 ? checkHandlers(node) : node;
    const nodes = Object.fromEntries(names.map((name) => [name, joiningThrough(names[0] as Address, protocol)]));
    this.sim = simulate({ ...options, nodes });
  }

  passes(time: Millis): void {
    const until = Math.ceil(this.sim.now + time);
    const steps = Math.ceil((time / 1000) * maxSteps * this.sim.nodes.length);
    const stopped = this.sim.run({ until, steps });
    // `run.ts` reports the handler's error instead of this message.
    if (stopped === 'failed') throw new CheckFailed('A handler threw an error.');
    check(stopped !== 'steps', 'endless-messages', { steps, seconds: Math.round(time / 1000) });
  }

  /** Waits until all running members have this status for `member`. */
  agreeOn(member: Address, status: Status, within: Millis, since = this.sim.now): void {
    const end = since + within;
    while (this.#findDissenter(member, status) && this.sim.now < end) this.passes(500);
    const dissenter = this.#findDissenter(member, status);
    if (!dissenter) return;
    const actual = dissenter.members[member]?.status ?? 'unknown';
    const seconds = Math.round((this.sim.now - since) / 1000);
    throw failure('no-agreement', { node: dissenter.me, member, status: actual, expected: status, seconds });
  }

  /** Waits until all running members consider each other alive. */
  allAlive(within: Millis): void {
    const since = this.sim.now;
    for (const { me } of this.states()) this.agreeOn(me, 'alive', within, since);
    // Checks the first members again, because their lists can have changed while the later members were checked.
    for (const { me } of this.states()) this.agreeOn(me, 'alive', within, since);
  }

  states(): State[] {
    return this.sim.nodes.map((name) => this.sim.state(name)).filter((state) => state !== undefined);
  }

  #findDissenter(member: Address, status: Status): State | undefined {
    return this.states().find(({ me, members }) => me !== member && members[member]?.status !== status);
  }
}

/** All members join through the first one. */
const joiningThrough = (seed: Address, node: Protocol<Gossip>): Protocol<Gossip> => ({
  ...node,
  start: (me, peers, saved, world) => node.start(me, me === seed ? peers.slice(0, 2) : [seed], saved, world),
});
