/**
 * Two rivals ask for votes in one term, and the voters restart between their requests. A voter can already know that term: from a
 * reply to an old message, or from a candidate that it has refused. Its vote is then the only change that it must save.
 */
import type { Address } from '@weekend/protocol';
import type { Driver } from '../driver.ts';
import { beginTerm, elect, write } from './steps.ts';

export function playRivals(driver: Driver): void {
  const { sim, random, majority, arrived } = driver;
  const [former, first, second, ...others] = random.shuffled(sim.nodes) as [Address, Address, Address, ...Address[]];
  const voters = [former, ...others];
  const behind = random.happens(0.5) ? others.slice(1) : [];
  const upToDate = sim.nodes.filter((node) => !behind.includes(node));
  elect(driver, former, sim.nodes);
  write(driver, former, upToDate);
  const old = arrived.filter(({ from, to }) => from === former && to === first).slice(-1);

  // With PreVote, a node refuses its vote while it has a leader.
  sim.heal();
  driver.restart(...sim.nodes);
  driver.run(12);
  const rivals: Address[] = [];
  driver.isLost = ({ from }) => rivals.includes(from);
  /** Returns the messages that a rival has just sent, none of which arrives. */
  const holdMessages = (rival: Address): typeof arrived => {
    const start = arrived.length;
    driver.run(12);
    return arrived.slice(start).filter(({ from }) => from === rival);
  };
  const [firstRequests = [], secondRequests = []] = [first, second].map((rival) => {
    beginTerm(driver, rival);
    rivals.push(rival);
    return holdMessages(rival);
  });

  for (const node of behind) driver.expireTimeout(node);
  if (behind.length === 0 && random.happens(0.8)) driver.repeat(old);
  driver.repeat(holdMessages(first));

  driver.repeat(firstRequests.filter(({ to }) => voters.slice(0, majority - 1).includes(to)));
  driver.run(22);
  driver.restart(first, ...voters);
  driver.isLost = undefined;
  driver.repeat(secondRequests);
  driver.run(12);
}
