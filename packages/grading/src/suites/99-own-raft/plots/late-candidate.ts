/** Cuts a candidate off as soon as its term begins. It returns when the others have a leader. */
import type { Address } from '@weekend/protocol';
import type { Driver } from '../driver.ts';
import { beginTerm, elect, write } from './steps.ts';

export function playLateCandidate(driver: Driver): void {
  const { sim, random, majority } = driver;
  const [late, leader, ...others] = random.shuffled(sim.nodes) as [Address, Address, ...Address[]];
  if (random.happens(0.5)) {
    // The leader wins the same term, and gets the candidate's request after it may have stepped down, and after a restart.
    cutOffCandidate(driver, late);
    elect(driver, leader, [leader, ...others.slice(0, majority - 1)]);
    sim.partition([[leader]]);
    driver.expireLeader(leader);
    driver.run(12);
    sim.partition([[late, leader, ...others.slice(majority - 1)]]);
    const requests = driver.arrived.filter(({ from }) => from === late);
    driver.repeat(requests);
    driver.restart(leader);
    driver.repeat(requests);
    driver.isLost = undefined;
    driver.run(12);
    return;
  }
  // The followers lose their leader for a moment. It keeps its term, and the candidate has a higher one.
  elect(driver, leader, sim.nodes);
  write(driver, leader, sim.nodes);
  sim.partition([[leader]]);
  driver.restart(...others);
  cutOffCandidate(driver, late);
  write(driver, leader, [leader, ...others]);
  driver.isLost = undefined;
}

function cutOffCandidate(driver: Driver, node: Address): void {
  beginTerm(driver, node);
  driver.isLost = ({ from, to }) => from === node || to === node;
  driver.run(12);
}
