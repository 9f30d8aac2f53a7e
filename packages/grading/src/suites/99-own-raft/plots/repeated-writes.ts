/** A client sends its latest write again, as if the answer was lost. Then a late copy of its previous write arrives. */
import type { Request } from '../../../../../../solutions/99-own-raft/own-raft.ts';
import type { Driver } from '../driver.ts';
import { limits } from '../limits.ts';
import { requireAnswer } from '../progress.ts';

export function repeatWrites(driver: Driver, hasRestart: boolean): void {
  const { sim, clients } = driver;
  requireAnswer(driver, 'append');
  requireAnswer(driver, 'append');
  const [older, latest] = clients.sent as [Request, Request];
  requireAnswer(driver, 'append', 'x', latest);
  if (hasRestart) {
    // The next leader has both writes in its log, but no message on its way shows that they are committed.
    for (const node of sim.nodes) sim.crash(node);
    driver.run(10);
    driver.restart(...sim.nodes);
  }

  const leader = driver.awaitLeader(sim.nodes, limits.election);
  for (const copy of hasRestart ? [older, latest] : [older]) if (leader) sim.deliver(clients.resend(leader, copy));
  driver.run(30);
  requireAnswer(driver, 'get', 'x');
}
