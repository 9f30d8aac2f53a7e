/**
 * A random run. At each step, a message arrives, is repeated or is lost, a client sends a request, a replica is disconnected or
 * connected again, or time passes.
 */
import type { Address, Shape } from '@weekend/protocol';
import type { Packet, Random } from '@weekend/simulator';
import { type Client, type Cluster, client, type PendingRequest } from './replica-cluster.ts';

export interface WalkProbabilities {
  steps: number;
  clients: number;
  keys: readonly string[];
  /** Whether a client can use a different replica for each request. By default, each client always uses the same replica. */
  moves?: boolean;
  /** Whether messages can be lost, such as all messages of a disconnected replica. By default, these messages wait. */
  loses?: boolean;
  deletes?: boolean;
  /** Whether clients write the same few values, including null. By default, each write has a new value. */
  repeats?: boolean;
  /** The prefix of the clients' names. If a test calls `randomWalk` twice for one cluster, the prefixes must differ. */
  names?: string;
}

interface Walker {
  client: Client;
  home: Address;
  open?: PendingRequest;
}

export function randomWalk<S extends Shape>(
  cluster: Cluster<S>,
  random: Random,
  probabilities: WalkProbabilities,
): void {
  const { nodes } = cluster.sim;
  const walkers = Array.from({ length: probabilities.clients }, (_, i): Walker => {
    return { client: client(`${probabilities.names ?? 'c'}${i + 1}`), home: nodes[i % nodes.length] as Address };
  });
  let cutOff: Address | undefined;
  const isCut = ({ from, to }: Packet<S>): boolean => cutOff !== undefined && (from === cutOff) !== (to === cutOff);
  for (let step = 0; step < probabilities.steps; step++) {
    const chance = random.below(100);
    if (chance < 35) asks(cluster, random, random.pick(walkers), probabilities, step);
    else if (chance < 80) travels(cluster, random, probabilities, isCut);
    else if (chance < 84) cutOff = cutOff === undefined ? random.pick(nodes) : undefined;
    else cluster.passes(random.between(1, 40));
  }
}

function asks<S extends Shape>(
  cluster: Cluster<S>,
  random: Random,
  walker: Walker,
  probabilities: WalkProbabilities,
  step: number,
): void {
  if (walker.open && walker.open.answer === undefined) return;
  const node = probabilities.moves ? random.pick(cluster.sim.nodes) : walker.home;
  if (!cluster.sim.isUp(node)) return;
  const key = random.pick(probabilities.keys);
  const written = probabilities.repeats ? random.pick(['a', 'a', '', null]) : `v${step}`;
  const value = probabilities.deletes && random.happens(0.2) ? null : written;
  walker.open = cluster.ask(node, random.happens(0.5) ? { key } : { key, value }, walker.client);
}

function travels<S extends Shape>(
  cluster: Cluster<S>,
  random: Random,
  { loses }: WalkProbabilities,
  isCut: (packet: Packet<S>) => boolean,
): void {
  const packets = cluster.onTheirWay.filter((packet) => loses || !isCut(packet));
  if (packets.length === 0) return;
  const packet = random.pick(packets);
  if (loses && (isCut(packet) || random.happens(0.15))) cluster.sim.drop(packet);
  else {
    if (random.happens(0.2)) cluster.sim.duplicate(packet);
    cluster.deliver(packet);
  }
}
