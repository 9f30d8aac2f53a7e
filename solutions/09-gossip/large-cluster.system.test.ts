/** The reference in a cluster of 100 members, compared with the formulas of the SWIM paper. */
import { type Gossip, gossipNode, type Membership, pushPullInterval, type State } from '@weekend/gossip';
import type { Address, Protocol } from '@weekend/protocol';
import { type Network, reliableNetwork, type Simulation, simulate } from '@weekend/simulator';
import { expect, test } from 'vitest';
import { gossip } from './gossip.ts';

const size = 100;
const period = 1_000;

test('a crashed member is probed after e/(e-1) periods on average', () => {
  const sim = largeCluster({ size, seed: 2 });
  sim.run({ until: 10_300 });
  const periods = sim.nodes.map((crashed) => {
    const run = sim.fork();
    run.crash(crashed);
    return periodsUntil(run, () =>
      statesOf(run).some((state) => state.probe?.target === crashed || statusOf(state, crashed) !== 'alive'),
    );
  });
  expectWithin10Percent(periods.reduce((sum, each) => sum + each) / size, Math.E / (Math.E - 1));
});

test('all members know a new member within 8 periods', () => {
  const sim = largeCluster({ size, seed: 1 });
  sim.run({ until: 5_000 });
  const state = sim.state('n1');
  if (state) gossip.onUpdate(state, { kind: 'alive', member: 'new', incarnation: 1, from: 'new' }, silentWorld);
  const periods = periodsUntil(sim, () => statesOf(sim).every((each) => statusOf(each, 'new') !== undefined));
  expect(periods).toBeLessThanOrEqual(8);
});

test.each([
  { loss: 0.1, periods: 600 },
  { loss: 0.2, periods: 60 },
])('with a loss of $loss, as many probes fail as expected, and no member is declared dead', ({ loss, periods }) => {
  let [probes, failed] = [0, 0];
  const counted: Membership = {
    ...gossip,
    onProbe(state, world) {
      probes += 1;
      if (state.probe) failed += 1;
      return gossip.onProbe(state, world);
    },
  };
  const sim = largeCluster({ size, seed: 1, membership: counted, network: { ...reliableNetwork, loss } });
  sim.run({ until: periods * period });
  const arrives = 1 - loss;
  // A probe fails if the direct ping and the pings through all three helpers fail. A direct ping and its ack are two
  // messages; through a helper, they are four.
  expectWithin10Percent(failed / probes, (1 - arrives ** 2) * (1 - arrives ** 4) ** 3);
  expect(
    statesOf(sim)
      .flatMap(({ members }) => Object.values(members))
      .filter(({ status }) => status === 'dead'),
  ).toEqual([]);
});

function periodsUntil(sim: Simulation<Gossip>, holds: () => boolean): number {
  const start = sim.now;
  do sim.run({ until: sim.now + period });
  while (!holds());
  return (sim.now - start) / period;
}

function expectWithin10Percent(actual: number, expected: number): void {
  expect(actual).toBeGreaterThan(0.9 * expected);
  expect(actual).toBeLessThan(1.1 * expected);
}

const silentWorld = {
  now: 0,
  save() {},
  send() {},
  setTimer() {},
  clearTimer() {},
  choose: <T>([first]: readonly T[]) => first as T,
};

/** A node that knows all others from the start. */
function acquaintedNode(membership: Membership): Protocol<Gossip> {
  const node = gossipNode(membership);
  return {
    ...node,
    start(me, peers, saved, world) {
      const state = node.start(me, [], saved, world);
      for (const peer of peers) state.members[peer] = { status: 'alive', incarnation: 1, accusers: [] };
      world.setTimer('push-pull', 0, pushPullInterval);
      return state;
    },
  };
}

interface Setting {
  size: number;
  seed: number;
  network?: Network;
  membership?: Membership;
}

function largeCluster({ size, seed, network = reliableNetwork, membership = gossip }: Setting): Simulation<Gossip> {
  const node = acquaintedNode(membership);
  const names = Array.from({ length: size }, (_, i) => `n${i + 1}`);
  const nodes = Object.fromEntries(names.map((name) => [name, node]));
  return simulate<Gossip>({ seed, nodes, network });
}

/** Returns the states of all members that run. */
const statesOf = (sim: Simulation<Gossip>): State[] =>
  sim.nodes.map((name) => sim.state(name)).filter((state) => state !== undefined);

const statusOf = (state: State, member: Address) => state.members[member]?.status;
