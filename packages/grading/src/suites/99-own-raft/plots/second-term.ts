/** Lets a node lead twice, and then gives it replies to the messages of its first term. Random terms seldom reach this. */
import type { Address } from '@weekend/protocol';
import type { Driver } from '../driver.ts';
import { elect, findFavourite, write } from './steps.ts';

export function playSecondTerm(driver: Driver): void {
  const { sim, clients, random, majority, arrived } = driver;
  const [first, ...others] = random.shuffled(sim.nodes) as [Address, ...Address[]];
  const near = others.slice(0, -majority);
  const far = others.slice(-majority);

  // The first term has many gets, and ends with writes that only a minority stores.
  elect(driver, first, sim.nodes);
  for (let i = 0; i < 4; i++) clients.send(first, 'get', 'x');
  driver.run(random.pick([35, 35, 300]));
  const oldMessages = others.flatMap((node) => arrived.findLast(({ from, to }) => from === first && to === node) ?? []);
  sim.partition([[first, ...near]]);
  const start = arrived.length;
  for (let i = 0; i < 5; i++) clients.send(first, 'append');
  driver.run(12);
  driver.run(1_000, () => near.every((node) => driver.view(node).log.length >= driver.view(first).log.length));
  driver.run(random.pick([23, 108]));
  const oldReplies = arrived.slice(start).filter(({ to }) => to === first);

  const rival = findFavourite(driver, far);
  elect(driver, rival, far);
  write(driver, rival, sim.nodes);
  // After a restart, a counter in its messages can have an old value again.
  if (random.happens(0.4)) driver.restart(first);
  elect(driver, first, sim.nodes);
  write(driver, first, sim.nodes);

  if (near.length > 0 && random.happens(0.5)) {
    // With the old replies, a minority looks like a majority.
    sim.partition([[first, rival]]);
    clients.send(first, 'append');
    driver.run(35);
    driver.repeat(oldReplies);
    driver.run(120);
    return;
  }
  // The followers refuse old messages in the new term. Their replies arrive again after the next leader has committed a write.
  const beforeRefusals = arrived.length;
  driver.repeat(oldMessages);
  driver.run(12);
  const replies = arrived.slice(beforeRefusals).filter(({ to }) => to === first);
  const side = random.pick([others, far]);
  elect(driver, rival, side);
  write(driver, rival, side);
  clients.send(first, 'get', 'x');
  driver.run(120);
  driver.repeat(replies);
}
