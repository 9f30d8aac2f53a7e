/** Tries seeded random orders of events in the simulator. They go much deeper than a search, but prove nothing. */
import { type Address, checkHandlers, copyPlainData, type Shape } from '@weekend/protocol';
import { type Options, type Packet, Random, type Simulation, simulate } from '@weekend/simulator';
import { type ReplayRun, replayScript, shrink } from '@weekend/simulator/shrink';
import { messageOf } from './call-handler.ts';
import { takeAny } from './guided/random-choices.ts';
import { type ExploreOptions, listRequests, type ModelOptions } from './options.ts';
import { withRecording } from './run.ts';
import type { Found } from './verdict.ts';

const stepsPerRun = 200;
/** `checkHandlers` is slow, so only the first runs and a failing one use it. */
const checkedRuns = 20;
const maxStepsForShrinking = 60_000;

/** Returns the number of random runs. The simulator starts each node from its disk, so any other `start` allows none. */
export function countRandomRuns<S extends Shape>({
  start,
  budget,
  network,
}: Pick<ExploreOptions<S>, 'start' | 'budget' | 'network'>): number {
  const isFromDisks =
    !start?.packets?.length && Object.values(start?.nodes ?? {}).every((node) => !node.state && !node.down);
  return isFromDisks && network !== 'fifo' ? (budget?.runs ?? 0) : 0;
}

/** Returns the problem of the first seed that has one, with a shortened run. */
export function tryRandomRuns<S extends Shape, Past extends object>(
  options: ExploreOptions<S, Past>,
): Found<S> | undefined {
  const nodes = Object.entries(options.nodes).map(([node, protocol]) => [node, checkHandlers(protocol)]);
  const checked = { ...options, nodes: Object.fromEntries(nodes) };
  const runs = countRandomRuns(options);
  for (let seed = 1; seed <= runs; seed++) {
    const walk = (sim: Simulation<S>): void => walkRandomly(sim, options, new Random(seed, 'walk'));
    const first = findProblem(seed <= checkedRuns ? checked : options, { seed }, walk);
    if (first) return shorten(checked, seed, findProblem(checked, { seed, record: true }, walk) ?? first);
  }
  return undefined;
}

function shorten<S extends Shape, Past extends object>(
  options: ExploreOptions<S, Past>,
  seed: number,
  found: Found<S>,
): Found<S> {
  let last: Found<S> | undefined;
  const replay =
    (record: boolean): ReplayRun<S> =>
    ({ only, ...byHand }, follow) => {
      // With fewer nodes, a majority would be smaller, and an invariant may depend on its size.
      if (only.length < Object.keys(options.nodes).length) return undefined;
      last = findProblem(options, { ...byHand, seed, record }, follow);
      return last && nameOf(last);
    };
  const script = shrink(found.run.trace, nameOf(found), replay(false), { left: maxStepsForShrinking });
  const isRepeated = script && replayScript(script, replay(true)).broken === nameOf(found);
  return (isRepeated && last) || found;
}

const nameOf = (found: Found<Shape>): string => (found.kind === 'violated' ? found.rule : found.message);

/** Runs `act` on a new cluster, and checks the invariants after each handler call. */
export function findProblem<S extends Shape, Past extends object>(
  { nodes, start, invariants = [], past: initialPast = {} as Past, recordsCalls }: ExploreOptions<S, Past>,
  settings: Omit<Options<S>, 'nodes'>,
  act: (sim: Simulation<S>, readPast: () => Past) => void,
): Found<S> | undefined {
  let past = copyPlainData(initialPast);
  let rule = '';
  const simulation: Options<S> = {
    ...settings,
    nodes,
    network: 'by hand',
    saved: Object.fromEntries(Object.entries(start?.nodes ?? {}).map(([node, { saved = {} }]) => [node, saved])),
    afterTurn(node, run, { call, sends }) {
      const others = run.nodes
        .map((other) => (other === node ? undefined : run.state(other)))
        .filter((state) => state !== undefined);
      for (const { name, check } of invariants) {
        rule = name;
        const message = check({ node, state: run.state(node), call, sends, others }, past);
        if (message !== undefined) return message;
      }
      // An invariant may have stored a part of a state, which the next handler changes.
      past = copyPlainData(past);
      return undefined;
    },
  };
  const sim = withRecording(recordsCalls && settings.record, () => {
    const started = simulate(simulation);
    act(started, () => past);
    return started;
  });
  const run = { steps: sim.turns - sim.nodes.length, trace: sim.trace };
  if (sim.failure) return { kind: 'threw', ...sim.failure, message: messageOf(sim.failure.error), run };
  return sim.broken === undefined ? undefined : { kind: 'violated', rule, message: sim.broken, run };
}

/** Each run has its own rates of faults, because different mistakes need different mixtures. */
function walkRandomly<S extends Shape>(sim: Simulation<S>, options: ModelOptions<S>, random: Random): void {
  const { network = 'set', injections = [], crashes = 0 } = options;
  /** Returns a function that decides whether a fault happens now. The fault happens at most `limit` times. */
  const createFault = (limit = stepsPerRun): (() => boolean) => {
    const rate = random.pick([0.02, 0.05, 0.15]);
    let left = limit;
    return () => random.happens(rate) && left-- > 0;
  };
  const [isTimeout, isCrash, isLoss] = [createFault(), createFault(crashes), createFault()];
  const isRepetition = createFault(typeof network === 'string' ? stepsPerRun : (network.duplications ?? 0));
  const requests = listRequests(injections);
  const carry = (packet: Packet<S>): void => {
    if (isRepetition()) sim.duplicate(packet);
    if (isLoss()) sim.drop(packet);
    else sim.deliver(packet);
  };
  for (let step = 0; step < stepsPerRun && sim.broken === undefined && !sim.failure; step++) {
    const [node, packets] = [random.pick(sim.nodes), sim.packets];
    if (isCrash()) {
      sim.crash(node);
      sim.restart(node);
    } else if (requests.length > 0 && random.happens(0.1)) {
      const { from, to = node, message } = takeAny(requests, random);
      sim.deliver(sim.inject(from, to, message));
    } else if (packets.length === 0 || isTimeout()) fireNextTimer(sim, node);
    else carry(random.pick(packets));
  }
}

/** A timer can fire late, but never early, and never before another timer of its node that is due first. */
export function fireNextTimer<S extends Shape>(sim: Simulation<S>, node: Address): void {
  const [next] = sim.timers(node).toSorted((a, b) => a.due - b.due);
  if (!next) return;
  sim.run({ until: next.due });
  sim.fire(node, next.timer);
}
