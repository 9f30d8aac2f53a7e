/** Generates a random plan of faults. All faults end at `until`, so progress can be checked afterwards. */
import type { Address, Millis } from '@weekend/protocol';
import type { CrashPoint, Fault } from './faults.ts';
import { type Network, reliableNetwork } from './network-settings.ts';
import { Random } from './random.ts';

export interface PlanOptions {
  seed: number;
  nodes: readonly Address[];
  /**
   * The time at which the last fault ends. Then all links work, all nodes run, all clocks are correct, and the network is
   * reliable.
   */
  until: Millis;
  /** The kinds of faults. Default: all. */
  sorts?: readonly FaultKind[];
  /** How many nodes can be stopped or paused at the same time. Default: fewer than half. */
  mostDown?: number;
  /** The mean time between two faults. */
  every?: Millis;
  /** The longest duration of a fault. */
  longest?: Millis;
  /** How the network behaves after the last fault has ended. Default: `reliableNetwork`. */
  network?: Network;
}

/** `skew` and `network` last for the whole plan, the others for a limited time. */
export type FaultKind = 'skew' | 'network' | TemporaryFault;
type TemporaryFault = 'crash' | 'aimed crash' | 'pause' | 'cut' | 'partition';

export const allFaultKinds: readonly FaultKind[] = [
  'skew',
  'network',
  'crash',
  'aimed crash',
  'pause',
  'cut',
  'partition',
];

export function randomPlan(options: PlanOptions): readonly Fault[] {
  const { seed, nodes, until, sorts = allFaultKinds, every = 400, longest = 1500, network = reliableNetwork } = options;
  const mostDown = options.mostDown ?? Math.floor((nodes.length - 1) / 2);
  const random = new Random(seed, 'plan');
  const plan: Fault[] = [];
  if (sorts.includes('skew')) for (const node of nodes) plan.push(drawSkew(node, random));
  if (sorts.includes('network')) plan.push({ at: 0, kind: 'network', network: drawNetwork(random) });

  const temporaryFaults = sorts.filter((sort) => sort !== 'skew' && sort !== 'network');
  const downUntil = new Map<Address, Millis>();
  for (
    let at = random.between(1, 2 * every);
    at < until && temporaryFaults.length > 0;
    at += random.between(1, 2 * every)
  ) {
    const sort = random.pick(temporaryFaults);
    const end = Math.min(until, at + random.between(1, longest));
    const node = random.pick(nodes);
    if (sort === 'cut' || sort === 'partition') {
      plan.push(...drawCut(sort, nodes, at, end, random));
      continue;
    }
    const down = nodes.filter((other) => (downUntil.get(other) ?? 0) >= at);
    if (down.includes(node) || down.length >= mostDown) continue;
    downUntil.set(node, end);
    plan.push(...randomOutage(sort, node, at, end, random));
  }
  return [...plan.sort((a, b) => a.at - b.at), ...restoreCluster(nodes, until, network)];
}

function randomOutage(
  sort: 'crash' | 'aimed crash' | 'pause',
  node: Address,
  at: Millis,
  end: Millis,
  random: Random,
): Fault[] {
  switch (sort) {
    case 'crash':
    case 'aimed crash':
      // The restart also cancels a crash that has not happened yet, so that no node is down longer than planned.
      return [
        { at, kind: 'crash', node, ...(sort === 'aimed crash' && { aim: randomCrashPoint(random) }) },
        { at: end, kind: 'restart', node },
      ];
    case 'pause':
      return [
        { at, kind: 'pause', node },
        { at: end, kind: 'resume', node },
      ];
    default:
      return sort satisfies never;
  }
}

function drawCut(
  sort: 'cut' | 'partition',
  nodes: readonly Address[],
  at: Millis,
  end: Millis,
  random: Random,
): Fault[] {
  if (nodes.length < 2) return [];
  if (sort === 'partition') {
    const size = random.between(1, nodes.length - 1);
    return [
      { at, kind: 'partition', groups: [random.shuffled(nodes).slice(0, size)] },
      { at: end, kind: 'heal' },
    ];
  }
  const [from, to] = random.shuffled(nodes) as [Address, Address];
  return [
    { at, kind: 'cut', from, to },
    { at: end, kind: 'join', from, to },
  ];
}

function randomCrashPoint(random: Random): CrashPoint {
  return {
    when: random.pick(['before', 'after']),
    what: random.pick(['save', 'send']),
    nth: random.between(1, 4),
  };
}

/** Returns a clock that is up to 10 % too fast or too slow and starts at another time. */
function drawSkew(node: Address, random: Random): Fault {
  return { at: 0, kind: 'skew', node, rate: random.between(900, 1100) / 1000, ahead: random.between(0, 100_000) };
}

function drawNetwork(random: Random): Network {
  return {
    delay: { min: 1, max: random.between(2, 40) },
    loss: random.between(0, 100) / 1000,
    duplication: random.between(0, 100) / 1000,
    late: { share: random.between(0, 30) / 1000, delay: { min: 100, max: 3000 } },
  };
}

function restoreCluster(nodes: readonly Address[], at: Millis, network: Network): Fault[] {
  const each = nodes.flatMap((node): Fault[] => [
    { at, kind: 'resume', node },
    { at, kind: 'restart', node },
    { at, kind: 'skew', node, rate: 1 },
  ]);
  return [{ at, kind: 'heal' }, { at, kind: 'network', network }, ...each];
}
