/** Stores about 3,000 characters, so that a snapshot can need several messages. Parts of an older one arrive during its transfer. */
import type { Address } from '@weekend/protocol';
import type { Driver } from '../driver.ts';
import { limits } from '../limits.ts';
import { requireAnswer, requireCatchUp, requireShortLog } from '../progress.ts';
import { elect, write } from './steps.ts';

/** After how many messages the first transfer ends. A snapshot in two parts is incomplete only after the first one. */
const interruptions = [1, 2, 3, 1, 2, 4, 9];

/** Needs three nodes. `plan`: a number that chooses the interruption, so that few runs include each one. */
export function disturbTransfer(driver: Driver, plan: number): void {
  const { sim, clients, random, arrived } = driver;
  const [leader, follower, other] = random.shuffled(sim.nodes) as [Address, Address, Address];
  const listArrived = (): typeof arrived => arrived.filter(({ to }) => to === follower);
  const awaitMessages = (count: number): void => {
    const total = listArrived().length + count;
    driver.run(count * limits.maxHeartbeat, () => arrived.at(-1)?.to === follower && listArrived().length >= total);
  };
  /** Both values have the same length, so a mixture of two snapshots can look like a snapshot. */
  const takeSnapshot = (letter: string): void => {
    sim.partition([[leader, other]]);
    clients.send(leader, 'put', 'z', letter.repeat(limits.maxValue));
    driver.run(12);
    for (let i = 0; i <= limits.maxKept; i++) write(driver, leader, [leader, other]);
    for (const node of [leader, other]) requireShortLog(driver, node);
    sim.restart(follower);
    sim.heal();
  };

  elect(driver, leader, sim.nodes);
  sim.crash(follower);
  takeSnapshot('a');
  const start = listArrived().length;
  awaitMessages(interruptions[plan % interruptions.length] ?? 1);
  const older = listArrived().slice(start);
  if (random.happens(0.25)) sim.crash(follower);
  takeSnapshot('b');

  for (let round = 0; round < 3; round++) {
    awaitMessages(random.pick([1, 1, 2]));
    const recent = arrived.slice(-20).filter(({ from, to }) => from === follower || to === follower);
    if (round === 0 || random.happens(0.4)) driver.repeat(older.slice(random.below(3)));
    else if (random.happens(0.7)) driver.repeat(random.shuffled(recent).slice(0, 4));
    else driver.restart(follower);
  }
  requireCatchUp(driver);

  // Only a get shows what the follower has installed.
  write(driver, driver.leaderOf(sim.nodes) ?? leader, sim.nodes);
  elect(driver, follower, sim.nodes);
  for (const key of ['z', 'x']) requireAnswer(driver, 'get', key);
}
