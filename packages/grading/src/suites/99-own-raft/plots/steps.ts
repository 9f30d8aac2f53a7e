/** The steps of a plot: a run that follows a plan. A plot cannot continue without them, so a step that fails ends the plot. */
import type { Address } from '@weekend/protocol';
import type { Request } from '../../../../../../solutions/99-own-raft/own-raft.ts';
import { type Driver, PlotEnded } from '../driver.ts';

/** Separates `side` from the other nodes, and makes `node` its leader. */
export function elect(driver: Driver, node: Address, side: readonly Address[]): void {
  if (!tryElect(driver, node, side)) throw new PlotEnded('The node has not won the election');
}

export function tryElect(driver: Driver, node: Address, side: readonly Address[]): boolean {
  const { sim } = driver;
  const hasWon = (): boolean => driver.leaderOf(side) === node;
  const voters = side.filter((each) => each !== node);
  sim.partition([side]);
  for (let attempt = 0; attempt < 8 && !hasWon(); attempt++) {
    // With PreVote, a node refuses its vote while it has a leader. So the voters restart, and later their clocks jump ahead.
    if (attempt % 2 === 1) driver.restart(...voters);
    for (const each of attempt > 2 ? side : []) sim.suffer({ kind: 'skew', node: each, rate: 1, ahead: 500 });
    driver.expireTimeout(node);
    driver.run(45, hasWon);
  }
  return hasWon();
}

/** Lets a node start an election, and returns as soon as its term begins. With PreVote, that is after a round of messages. */
export function beginTerm(driver: Driver, node: Address): void {
  const { term } = driver.view(node);
  driver.expireTimeout(node);
  if (!driver.run(45, () => driver.view(node).term > term)) throw new PlotEnded('The node has not begun a term');
}

/** Separates `side` from the other nodes, and waits until the leader has answered a write, and all of `side` stores it. */
export function write(driver: Driver, leader: Address, side: readonly Address[], op: Request['op'] = 'append'): void {
  const { history } = driver.judge;
  driver.sim.partition([side]);
  const request = driver.clients.send(leader, op);
  const isStored = (node: Address): boolean => driver.view(node).log.includes(history.find(request) as Request);
  const isDone = (): boolean => history.countAnswers(request) > 0 && side.every(isStored);
  const isReplaced = (): boolean => driver.leaderOf(side) !== leader;
  driver.run(3_000, () => isDone() || isReplaced());
  if (!isDone()) throw new PlotEnded('The write has not reached its nodes');
}

/** Returns the leader of these nodes, or one with the longest log. The others may not be able to win an election. */
export function findFavourite(driver: Driver, nodes: readonly Address[]): Address {
  const length = (node: Address): number => driver.view(node).log.length;
  return driver.leaderOf(nodes) ?? nodes.reduce((best, node) => (length(node) > length(best) ? node : best));
}
