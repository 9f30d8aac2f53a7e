/**
 * The replies that would confirm a leader's first get are late. Meanwhile, the next leader finishes a write, and the replaced one
 * gets a second get. The late replies may confirm only the first get.
 */
import type { Address } from '@weekend/protocol';
import type { Driver } from '../driver.ts';
import { limits } from '../limits.ts';
import { elect, write } from './steps.ts';

export function playSecondRead(driver: Driver): void {
  const { sim, clients, random, arrived } = driver;
  const [replaced, ...others] = random.shuffled(sim.nodes) as [Address, Address, ...Address[]];
  elect(driver, replaced, sim.nodes);
  write(driver, replaced, sim.nodes);
  driver.run(20);

  // A leader that has sent a message again may ignore the replies to the first one. So they must arrive before its next timer.
  driver.speedUpNetwork();
  const start = arrived.length;
  const listReplies = (): typeof arrived => arrived.slice(start).filter(({ to }) => to === replaced);
  driver.isLost = ({ to }) => to === replaced;
  clients.send(replaced, 'get', 'x');
  driver.run(2 * limits.maxHeartbeat, () => listReplies().length >= others.length);
  const replies = listReplies();

  // With PreVote, a node refuses its vote while it has a leader.
  driver.restart(...others);
  elect(driver, others[0], others);
  write(driver, others[0], others);
  clients.send(replaced, 'get', 'x');
  driver.run(2);
  driver.repeat(replies);
  driver.run(limits.maxHeartbeat);
}
