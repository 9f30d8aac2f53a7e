/**
 * Tests five nodes and their clients in different situations: without faults, without the leader, with three nodes stopped, and
 * after these nodes have restarted.
 */
import { type KeyValue, termAt } from '@weekend/raft';
import { type Network, Random } from '@weekend/simulator';
import { trySeeds } from '../../../seeds.ts';
import type { MilestoneTest, RandomOptions } from '../../../suite.ts';
import { check } from '../check.ts';
import { KvSimulation } from '../kv-simulation.ts';
import type { KvShape, ObservedRequest } from '../simulated-client.ts';
import type { Situation } from '../texts/leaders.en.ts';

export const fiveNodes: MilestoneTest<KeyValue> = (stage, randomOptions) =>
  trySeeds<KvShape>(few(randomOptions), (seed, simulate) => {
    const day = days[seed % days.length] as Day;
    const clientOptions = { keys: ['x', 'y'], closing: day.closing, thinks: 60 };
    const simulation = new KvSimulation(stage, { seed, simulate, nodes: 5, clients: 3, network: calm, clientOptions });
    return simulation.run(() => {
      day.act(simulation, new Random(seed, 'five nodes'));
      simulation.ends();
      logsAgree(simulation);
    });
  });

interface Day {
  /** The time after which clients send no new requests. */
  closing: number;
  act(simulation: KvSimulation, random: Random): void;
}

const calm: Network = { delay: { min: 1, max: 5 } };

/** Uses one run for every twelve seeds, but at least one per situation. */
const few = ({ seed, seeds }: RandomOptions): RandomOptions => ({
  seed,
  seeds: Math.max(days.length, Math.ceil(seeds / 12)),
});

const steady: Day = {
  closing: 1000,
  act(simulation) {
    simulation.passes(900);
    someSucceed(simulation, 0, 'healthy');
  },
};

const leaderDown: Day = {
  closing: 2000,
  act(simulation) {
    simulation.passes(700);
    const { me, currentTerm } = leaderOf(simulation);
    simulation.sim.crash(me);
    simulation.within(3000, () => (simulation.leader?.currentTerm ?? 0) > currentTerm);
    const before = successes(simulation);
    simulation.passes(800);
    someSucceed(simulation, before, 'leader-down');
    simulation.sim.restart(me);
    simulation.passes(500);
  },
};

/** Nothing can be committed, and the remaining nodes start elections that no node can win. */
const majorityDown: Day = {
  closing: 3000,
  act(simulation, random) {
    simulation.passes(700);
    const down = random.shuffled(simulation.nodes).slice(0, 3);
    for (const node of down) simulation.sim.crash(node);
    // Waits for messages that are on their way, because the remaining followers can learn from them which entries are
    // committed.
    simulation.passes(100);
    const since = simulation.sim.now;
    const committed = commitIndex(simulation);
    simulation.passes(1500);
    const decided = simulation.clients
      .flatMap(({ seen }) => seen)
      .filter((each) => each.since > since && needsMajority(each));
    check(decided.length === 0, 'answered-without-majority', { replies: decided.length });
    const after = commitIndex(simulation);
    check(after === committed, 'committed-without-majority', { before: committed, after });
    for (const node of down) simulation.sim.restart(node);
    const restarted = successes(simulation);
    simulation.passes(1500);
    someSucceed(simulation, restarted, 'restarted');
  },
};

const days: readonly Day[] = [steady, leaderDown, majorityDown];

function leaderOf(simulation: KvSimulation) {
  simulation.within(3000, () => simulation.leader !== undefined);
  const { leader } = simulation;
  check(leader !== undefined, 'no-leader', { ms: 3000 });
  return leader;
}

/** Returns the number of answered requests that need a leader. */
const successes = (simulation: KvSimulation): number =>
  simulation.clients.flatMap(({ seen }) => seen).filter(({ ask }) => ask.kind !== 'get' || ask.mode !== 'stale').length;

/** Returns the highest commit index of all nodes. */
const commitIndex = (simulation: KvSimulation): number =>
  Math.max(...simulation.states.map((state) => state.commitIndex));

/** Returns whether a request needs a majority. */
const needsMajority = ({ ask }: ObservedRequest): boolean => ask.kind !== 'get' || ask.mode === 'consistent';

const someSucceed = (simulation: KvSimulation, before: number, situation: Situation): void =>
  check(successes(simulation) > before, 'no-service', { situation });

/** §5.3: checks that committed entries with the same index have the same term on all nodes. */
function logsAgree(simulation: KvSimulation): void {
  const [first, ...others] = simulation.states;
  for (const { me, log, commitIndex } of others)
    for (let index = 1; index <= Math.min(commitIndex, first?.commitIndex ?? 0); index++)
      check(termAt(log, index) === termAt(first?.log ?? [], index), 'logs-differ', {
        first: first?.me ?? '',
        second: me,
        index,
      });
}
