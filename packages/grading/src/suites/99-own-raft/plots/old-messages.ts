/** Lets a node miss a write, and then gives it requests and all its old messages. No old reply may answer a new request. */
import type { Driver } from '../driver.ts';
import { elect, findFavourite, write } from './steps.ts';

export function playOldMessages(driver: Driver): void {
  const { sim, clients, random } = driver;
  clients.areReused ||= random.happens(0.5);
  const first = random.pick(sim.nodes);
  elect(driver, first, sim.nodes);
  write(driver, first, sim.nodes);
  const node = random.happens(0.3) ? first : random.pick(sim.nodes);
  const getRate = random.pick([0.9, 0.9, 0.2]);
  const ask = (duration: number): void => {
    for (let i = random.between(1, 3); i > 0; i--) clients.send(node, random.happens(getRate) ? 'get' : 'append', 'x');
    driver.run(duration);
  };

  // The replies to the node are late, or it has had them, and may forget that in a restart.
  const isLate = random.happens(node === first ? 0.8 : 0.2);
  if (isLate) driver.isLost = ({ to }) => to === node;
  ask(random.pick([45, 120]));
  driver.isLost = undefined;
  if (!isLate && random.happens(0.8)) {
    driver.restart(node);
    if (node === first) elect(driver, node, sim.nodes);
    driver.run(120);
  }

  const others = sim.nodes.filter((each) => each !== node);
  const leader = findFavourite(driver, others);
  elect(driver, leader, others);
  write(driver, leader, others);
  ask(12);
  const old = driver.arrived.filter(({ to }) => to === node);
  driver.repeat(random.happens(0.5) ? old : random.shuffled(old));
}
