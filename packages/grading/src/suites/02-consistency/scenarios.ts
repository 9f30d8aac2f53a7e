/** Runs scenarios and random runs with replicas of one kind. Only the functions in `needed` must be written. */
import type { Causal, Consistency, Eventual } from '@weekend/consistency';
import type { Address, Shape } from '@weekend/protocol';
import { Random } from '@weekend/simulator';
import { ignoreUnwrittenHandlers } from '../../ignore-unwritten.ts';
import { trySeeds } from '../../seeds.ts';
import type { RandomOptions, RuleViolation } from '../../suite.ts';
import { withPlainEvents } from './plain-events.ts';
import { Cluster, type MessageFilter, type ReplicaKind, type Setting } from './replica-cluster.ts';

export interface ReplicaScenario<S extends Shape> {
  /** The seeds of a random scenario. Any other scenario runs once. */
  randomOptions?: RandomOptions;
  setting(random: Random): Omit<Setting, 'seed'>;
  /** Throws the mistake if a check fails. */
  act(cluster: Cluster<S>, random: Random): void;
}

export const withReplicas = <S extends Shape>(
  replicas: readonly Address[] | Omit<Setting, 'seed'>,
  act: (cluster: Cluster<S>) => void,
): ReplicaScenario<S> => ({ setting: () => ('nodes' in replicas ? replicas : { nodes: replicas }), act });

/**
 * n2 changes three keys: two get a new value, and one is deleted. Then the older writes of n1 arrive. If the new values
 * win, the deletion must win too. `flows` delivers all messages.
 */
export const deletedBeforeItArrives = <S extends Shape>(flows: (cluster: Cluster<S>) => void) =>
  withReplicas<S>(two, (cluster) => {
    for (const key of ['u', 'v', 'x']) cluster.put('n1', key, 'a');
    cluster.passes(50);
    cluster.put('n2', 'u', '');
    cluster.put('n2', 'v', 'b');
    cluster.put('n2', 'x', null);
    flows(cluster);
    const [u, v] = ['u', 'v'].map((key) => cluster.answered(cluster.get('n1', key), 'all-arrived'));
    if (u === '' && v === 'b') for (const node of two) cluster.reads(node, 'x', null, 'deletion-newer');
  });

/** For each key: the first write of n1, a concurrent write of n2, and the last write of n1. */
const competingWrites = [
  ['x', 'a', 'b', 'a'],
  ['y', null, 'b', null],
  ['z', 'a', null, ''],
] as const;

/**
 * n3 receives the last writes of n1, and then the older writes of n2. The last writes must win, even those that repeat a value.
 * n1 writes twice, so that it also wins if the replicas only count their writes. `sends` delivers the messages from a replica to n3.
 */
export const olderWriteArrivesLast = <S extends Shape>(sends: (cluster: Cluster<S>, from: Address) => void) =>
  withReplicas<S>(three, (cluster) => {
    for (const [key, first] of competingWrites) cluster.put('n1', key, first);
    sends(cluster, 'n1');
    cluster.passes(20);
    for (const [key, , concurrent] of competingWrites) cluster.put('n2', key, concurrent);
    cluster.passes(20);
    for (const [key, , , last] of [...competingWrites, ...competingWrites]) cluster.put('n1', key, last);
    // Another scenario reports a writer that cannot read its own empty string. That mistake must not fail gossip too.
    const readsEmptyString = cluster.answered(cluster.get('n1', 'z'), 'written-here') === '';
    for (const from of two) sends(cluster, from);
    for (const [key, , , last] of competingWrites)
      if (last !== '' || readsEmptyString) cluster.reads('n3', key, last, 'newest-write');
  });

/** Each write replaces a version that its replica has. It must win, although the clocks are equal or one is far ahead. */
export const laterWriteWins = <S extends Eventual | Causal>(flows: (cluster: Cluster<S>) => void) =>
  withReplicas<S>({ nodes: two, ahead: { n1: 10_000 } }, (cluster) => {
    for (const [i, value] of ['a', 'b', null, 'c', 'd', 'e', null].entries()) {
      const writer = [0, 2, 4].includes(i) ? 'n1' : 'n2';
      const storedTime = (): number => cluster.sim.state(writer)?.entries?.x?.time ?? Number.NaN;
      const before = storedTime();
      cluster.put(writer, 'x', value);
      const reason = storedTime() <= before ? 'writer-knew-a' : value === null ? 'deletion-newer' : 'newest-write';
      flows(cluster);
      for (const node of two) cluster.reads(node, 'x', value, reason);
    }
  });

export type Handler = keyof Consistency & string;

export type Kinds<S extends Shape> = (stage: Consistency) => ReplicaKind<S>;

export const two = ['n1', 'n2'];
export const three = ['n1', 'n2', 'n3'];

/** Runs the scenarios in order, and returns the first failure. */
export function runScenarios<S extends Shape>(
  stage: Consistency,
  kinds: Kinds<S>,
  needed: readonly Handler[],
  scenarios: readonly ReplicaScenario<S>[],
): RuleViolation | undefined {
  const kind = kinds(written(stage, needed));
  for (const { randomOptions, setting, act } of scenarios) {
    const broken = trySeeds<S>(randomOptions ?? { seed: 1, seeds: 1 }, (seed, simulate) => {
      const random = new Random(seed, 'walk');
      const cluster = new Cluster(kind, { ...setting(random), seed }, simulate);
      return { sim: cluster.sim, act: () => act(cluster, random), story: (trace) => cluster.story(trace) };
    });
    if (broken) return withPlainEvents(randomOptions ? broken : { ...broken, seed: undefined });
  }
  return undefined;
}

/** The functions of the stage that return a result. Its other functions are message handlers and return nothing. */
const answering: readonly Handler[] = ['newest', 'compareClocks', 'mergeClocks', 'strongestModel', 'isLinearizable'];

export const written = (stage: Consistency, needed: readonly Handler[]): Consistency =>
  ignoreUnwrittenHandlers(stage, needed, answering);

/** Selects the updates with this value on their way to `receiver`, from any replica. */
export const updatesWith =
  (value: string, receiver: Address): MessageFilter<Causal> =>
  ({ to, message }) =>
    to === receiver && message.kind === 'Update' && message.version?.value === value;
