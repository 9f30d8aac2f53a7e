/** Draws the cluster, the requests and the faults of a run from its seed. A plan is plain data. */
import type { Millis } from '@weekend/protocol';
import { Random } from '@weekend/simulator';

/** A `deaf` node sends but does not receive, a `mute` one the reverse. After a `partial-cut`, a node reaches only one other. */
const cutKinds = ['partition', 'deaf', 'mute', 'partial-cut'] as const;
const machineFaults = [
  'crash',
  'power-failure',
  'blackout',
  ...cutKinds,
  'repeated-messages',
  'other-flags',
  'stalled-disk',
  'slow-disk',
  'pause',
  'loss',
  'reordering',
] as const;
/** These faults need stage 08. */
const memberFaults = ['add', 'remove', 'replace', 'empty-disk', 'old-disk'] as const;
/** The operator's steps. The second list needs stage 08. */
const machineSteps = ['stop', 'restart', 'start-all', 'start-all', 'restart-some', 'swap', 'regenerate'] as const;
const memberSteps = ['add', 'add', 'remove', 'remove', 'replace', 'replace', 'empty', 'empty'] as const;
/** Only some runs end their steps with these. */
const rareSteps = ['twin', 'move'] as const;
/** The two ways in which an emptied first node founds a second cluster. One of them can be the last step. */
const splitSteps = ['first-node-alone', 'one-node-file'] as const;
const requestKinds = ['write', 'delete', 'read', 'list', 'transaction', 'session', 'lock', 'other'] as const;

export type CutKind = (typeof cutKinds)[number];
export type MemberFault = (typeof memberFaults)[number];
export type FaultKind = (typeof machineFaults)[number] | MemberFault;
export type RequestKind = (typeof requestKinds)[number];

/** `members` tests only the provided code. */
type Probe = 'isolation' | 'restart' | 'expiry' | 'readers' | 'members';

export interface Fault {
  kind: FaultKind;
  at: Millis;
  duration: Millis;
  /** The leader at that time, or a position in the list of nodes. */
  target: 'leader' | number;
}

export interface OperatorStep {
  kind:
    | (typeof machineSteps)[number]
    | (typeof memberSteps)[number]
    | (typeof rareSteps | typeof splitSteps)[number]
    | 'overlap';
  /** Chooses the nodes and the details. A step keeps it when other steps are left out. */
  number: number;
}

/** `prepared`: as `cluster up` does. `majority` and `all`: empty nodes with this `--first-start`. */
type FirstStart = 'prepared' | 'majority' | 'all' | 'earlier-release';

export interface Plan {
  seed: number;
  nodes: number;
  firstStart: FirstStart;
  /** What an operator does before the faults begin. */
  steps: readonly OperatorStep[];
  hasSnapshots: boolean;
  hasMembership: boolean;
  /** The number of compacted entries with which the cluster starts. */
  firstIndex: number;
  keepsRemovedNodes: boolean;
  /** The checks at the end that only some runs make, because they take long. */
  probes: readonly Probe[];
  /** Small limits, so that a short run has snapshots and messages in several parts. */
  limits: { compactAfter: number; chunkSize: number; maxEntriesSize: number };
  /** The maximum size of the store in bytes. Only tests set it, because the probes need room for their writes. */
  quota?: number;
  holdTimeout: Millis;
  maxNetworkDelay: Millis;
  clients: number;
  /** The maximum time between two requests of a client. */
  maxPause: Millis;
  keys: number;
  requests: readonly RequestKind[];
  /** How long the clients and the faults run. */
  duration: Millis;
  faults: readonly Fault[];
}

export function planOf(seed: number): Plan {
  const random = new Random(seed, 'plan');
  // Each kind is on in half of the seeds, because one kind of fault or request can hide the effect of another.
  const half = <T>(kinds: readonly T[]): T[] => kinds.filter(() => random.happens(0.5));
  const hasMembership = random.happens(0.75);
  const kinds = half<FaultKind>([...machineFaults, ...(hasMembership ? memberFaults : [])]);
  // A session expires after 20 seconds at the earliest.
  const isLong = random.happens(0.02);
  const duration = isLong ? 25_000 : random.pick([2_000, 3_000, 5_000]);
  const maxGap = isLong ? 5_000 : random.pick([150, 400, 1_000]);
  const faults: Fault[] = [];
  for (let at = 20 + random.below(maxGap); at < duration && kinds.length > 0; at += random.between(1, maxGap))
    faults.push({
      kind: random.pick(kinds),
      at,
      duration: random.between(1, random.pick([50, 800, 4_000])),
      target: random.happens(0.5) ? 'leader' : random.below(60),
    });
  const hasSnapshots = random.happens(0.67);
  const chances = { isolation: 0.3, restart: 0.5, expiry: 0.03, readers: 0.03 };
  return {
    seed,
    nodes: random.pick([1, 2, 3, 3, 3, 4, 5]),
    hasSnapshots,
    hasMembership,
    ...drawOperator(new Random(seed, 'operator'), hasMembership),
    firstIndex: hasSnapshots && random.happens(0.15) ? 100_000 : 0,
    keepsRemovedNodes: random.happens(0.5),
    probes: [
      ...(['isolation', 'restart', 'expiry', 'readers'] as const).filter((probe) => random.happens(chances[probe])),
      ...(new Random(seed, 'members').happens(0.5) ? (['members'] as const) : []),
    ],
    limits: {
      compactAfter: random.pick([3, 10, 50]),
      chunkSize: random.pick([200, 1_000, 1_000_000]),
      maxEntriesSize: random.pick([2_000, 2 ** 20]),
    },
    holdTimeout: random.pick([1_000, 7_000]),
    maxNetworkDelay: random.pick([1, 3, 15]),
    clients: random.pick([1, 3, 5]),
    maxPause: isLong ? 1_500 : random.pick([60, 200, 600]),
    keys: random.pick([1, 3, 8]),
    requests: ['write', ...(isLong ? requestKinds : half(requestKinds))],
    duration,
    faults,
  };
}

function drawOperator(random: Random, hasMembership: boolean): Pick<Plan, 'firstStart' | 'steps'> {
  if (random.happens(0.5)) {
    const firstStart = random.pick(['prepared', 'prepared', 'majority', 'all'] as const);
    return { firstStart, steps: hasMembership && random.happens(0.5) ? drawOverlaps(random) : [] };
  }
  const kinds = [...machineSteps, ...(hasMembership ? memberSteps : [])];
  const firstStart = random.pick(['prepared', 'majority', 'all', 'earlier-release'] as const);
  const steps: OperatorStep['kind'][] = Array.from({ length: random.between(2, 10) }, () => random.pick(kinds));
  if (hasMembership && random.happens(0.4)) steps.push('start-all', 'add', ...rareSteps);
  else if (hasMembership && random.happens(0.3)) steps.push('start-all', random.pick(splitSteps));
  return { firstStart, steps: steps.map((kind, number) => ({ kind, number })) };
}

/** Returns steps that change the members during faults. Most of them remove voters, so other steps add voters. */
const drawOverlaps = (random: Random): OperatorStep[] =>
  Array.from({ length: random.between(4, 12) }, (_, number) => ({ kind: random.pick(['overlap', 'add']), number }));
