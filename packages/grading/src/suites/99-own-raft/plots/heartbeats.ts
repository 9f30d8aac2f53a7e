/** One follower loses a message while clients write, or is down for a while. It must still get heartbeats, and catch up. */
import { failure } from '../check.ts';
import type { Driver } from '../driver.ts';
import { limits } from '../limits.ts';
import { requireCatchUp, requireLeader } from '../progress.ts';

export function requireHeartbeats(driver: Driver, isDown: boolean): void {
  const { sim, random } = driver;
  const leader = requireLeader(driver, 0);
  const node = random.pick(sim.nodes.filter((each) => each !== leader));
  const { term } = driver.view(leader);
  let sentAt = sim.now;
  driver.afterTurn = (sender, { sends }) => {
    if (sender === leader && sends.some(({ to }) => to === node)) sentAt = sim.now;
    if (sim.nodes.every((each) => driver.view(each).term === term) && driver.view(leader).isLeader) return;
    driver.afterTurn = undefined;
    // After a loss, a follower with a short timeout can also start an election under a correct leader.
    const silence = Math.round(sim.now - sentAt);
    if (sender === node && silence > limits.maxHeartbeat + 10) throw failure('no-heartbeat', { node, leader, silence });
  };

  if (isDown) sim.crash(node);
  else sim.cut(leader, node);
  driver.clients.send(leader, 'put');
  driver.run(isDown ? random.between(1_000, 5_000) : 20);
  sim.heal();
  sim.restart(node);
  for (let ms = 0; ms <= limits.maxTimeout; ms += 25) {
    if (!isDown) driver.clients.send(leader, 'put');
    driver.run(25);
  }
  requireCatchUp(driver);
}
