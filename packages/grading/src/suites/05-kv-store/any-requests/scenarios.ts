/**
 * Random scenarios in which many requests wait at once, while the leader changes. They cover the combinations of requests and faults
 * that no single scenario names.
 */
import type { Address } from '@weekend/protocol';
import { Random } from '@weekend/simulator';
import type { RandomOptions } from '../../../suite.ts';
import { put } from '../client-requests.ts';
import { type Cluster, type KvScenario, leaderlessScenario } from '../cluster.ts';
import { checkReplies, waitForReply } from './check-replies.ts';
import { type Ability, RandomClients } from './clients.ts';

/** Creates `count` scenarios for every twenty seeds. They need only these abilities. */
export const anyRequests = ({ seed, seeds }: RandomOptions, count: number, ...abilities: Ability[]): KvScenario[] =>
  Array.from({ length: count * Math.ceil(seeds / 20) }, (_, i) => {
    const own = seed + Math.floor(i / count);
    const createRandom = (): Random => new Random(own, `any requests ${abilities} ${i % count}`);
    const size = createRandom().pick([1, 3, 3, 3, 3, 3, 3, 3]);
    return {
      ...leaderlessScenario(size, (cluster) => play(cluster, createRandom(), abilities)),
      isLarge: true,
      seed: own,
    };
  });

function play(cluster: Cluster, random: Random, abilities: readonly Ability[]): void {
  const clients = new RandomClients(cluster, random, abilities);
  const { nodes } = cluster.sim;
  let leader = cluster.electsOneOf(nodes);
  for (let round = 0; round < 3; round++) {
    clients.send(leader);
    const canStepDown = abilities.includes('step-downs') && nodes.length > 1;
    if (canStepDown && random.happens(0.7)) leader = replaceLeader(cluster, random, clients, leader);
    else if (random.happens(0.5)) leader = restartLeader(cluster, random, clients, leader);
    clients.send(leader);
    if (random.happens(0.3)) clients.send(random.pick(nodes));
    for (const attempt of clients.attempts) waitForReply(cluster, attempt);
    // This write also commits the entries of earlier terms, if the stage has no `onElected` yet.
    leader = findLeader(cluster);
    cluster.puts(leader, put('z', `${round}`));
    for (const node of nodes) clients.readAll(node);
    checkReplies(cluster.state(leader), clients.attempts);
  }
}

/** Waits until all nodes have the same term, and returns its leader. */
function findLeader(cluster: Cluster): Address {
  const { nodes } = cluster.sim;
  cluster.within(500, () => new Set(nodes.map((node) => cluster.state(node).currentTerm)).size === 1);
  return cluster.electsOneOf(nodes);
}

/** Returns the next leader, which can be the restarted node. */
function restartLeader(cluster: Cluster, random: Random, clients: RandomClients, old: Address): Address {
  clients.giveUpOn(old);
  cluster.sim.crash(old);
  cluster.loses(() => true);
  cluster.restarts(old);
  return cluster.electsOneOf(random.happens(0.5) ? cluster.sim.nodes : cluster.sim.nodes.toReversed());
}

/** Both leaders get requests until the network works again. Returns the next leader, which can be the old one. */
function replaceLeader(cluster: Cluster, random: Random, clients: RandomClients, old: Address): Address {
  if (random.happens(0.4)) {
    cluster.delays('AppendEntriesReply', 'to', old);
    clients.send(old);
    cluster.passes(1);
  }
  cluster.disconnects(old);
  const next = cluster.electsOneOf(cluster.sim.nodes.filter((node) => node !== old));
  clients.send(next);
  cluster.passes(4);
  clients.send(old);
  if (random.happens(0.3)) cluster.stepsDown(old);
  if (random.happens(0.5)) cluster.resetNetwork();
  else cluster.releases();
  if (random.happens(0.5)) return next;
  cluster.puts(next, put('z', 'new'));
  cluster.passes(4);
  return cluster.electsOneOf([old]);
}
