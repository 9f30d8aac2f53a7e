/** Plays terms whose entries do not fit into one message. In a short log, a no-op or a conflict is always in the first message. */
import type { Address } from '@weekend/protocol';
import type { Operation } from '../clients.ts';
import type { Driver } from '../driver.ts';
import { limits } from '../limits.ts';
import { elect, write } from './steps.ts';

type Three = [Address, Address, Address];

/**
 * A leader copies `count` entries of its earlier term, and is cut off at its first commit. The rival has a newer entry.
 * Needs three nodes.
 */
export function playFigure8(driver: Driver, count: number, op: Operation = 'put'): void {
  const { sim, random } = driver;
  const [first, rival, voter] = random.shuffled(sim.nodes) as Three;
  elect(driver, first, sim.nodes);
  sim.partition([[first]]);
  driver.sendBurst(first, count, op);
  elect(driver, rival, [rival, voter]);
  sim.partition([[rival]]);
  driver.sendBurst(rival, 1, 'put');

  driver.restart(first);
  elect(driver, first, [first, voter]);
  driver.run(1_000, () => driver.view(first).committed.length > 0);
  // If the voter has an entry of the latest term, the rival cannot win.
  driver.restart(rival, voter);
  sim.partition([[rival, voter]]);
  for (let attempt = 0; attempt < 3; attempt++) {
    driver.expireTimeout(rival);
    driver.run(45);
  }
}

/**
 * After `count` common entries, a log ends with entries that no other node has. A later leader repairs it, while messages are late,
 * repeated and out of order. Needs three nodes. `compacts`: the other two nodes replace the common entries with a snapshot.
 */
export function repairTail(driver: Driver, count: number, op: Operation = 'put', compacts = false): void {
  const { sim, random, arrived } = driver;
  const [first, second, third] = random.shuffled(sim.nodes) as Three;
  elect(driver, first, sim.nodes);
  driver.sendBurst(first, count, op);
  driver.run(count * limits.maxHeartbeat, () => sim.nodes.every((node) => driver.view(node).log.length >= count));
  write(driver, first, sim.nodes);
  if (compacts) driver.run(limits.maxHeartbeat + 10);
  for (const node of compacts ? [second, third] : []) driver.compact(node);
  sim.partition([[first]]);
  driver.sendBurst(first, 10, 'put');
  // Some followers let the leader go back only as far as the commits that they know.
  if (random.happens(0.7)) driver.restart(first);
  elect(driver, second, [second, third]);
  write(driver, second, [second, third]);
  elect(driver, third, [second, third]);
  write(driver, third, [second, third]);

  // Only the repaired node can give the leader a majority for its last request.
  const start = arrived.length;
  const copies = random.pick([1, count, count, count]);
  driver.isLost = ({ from, to }) => from === first || to === first;
  sim.partition([[first, third]]);
  driver.clients.send(third, 'put');
  driver.run(110);
  for (let round = 0; round < 4; round++) {
    const late = arrived.slice(start).filter(({ to }) => to === first);
    const before = arrived.length;
    driver.repeat((random.happens(0.8) ? late.sort((a, b) => b.id - a.id) : random.shuffled(late)).slice(0, 4));
    driver.run(12);
    // A leader that goes back with each refusal now goes back too far.
    const replies = arrived.slice(before).filter(({ from }) => from === first);
    driver.repeat(replies.flatMap((reply) => Array.from({ length: Math.ceil(copies / replies.length) }, () => reply)));
    driver.run(random.pick([12, 12, 110]));
  }
}
