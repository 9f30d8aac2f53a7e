/** Plays one random term after another: each leader gets a few requests, reaches only some nodes, and is replaced at a bad moment. */
import type { Address } from '@weekend/protocol';
import { reliableNetwork } from '@weekend/simulator';
import type { Driver } from '../driver.ts';
import { requireAnswer } from '../progress.ts';
import * as steps from './steps.ts';

export interface Faults {
  /** Whether there are clients, and nodes that restart. */
  hasLogs: boolean;
  /** Whether there are partitions, and lost, late and repeated messages. Otherwise, a node is unreachable because it has crashed. */
  hasBadNetwork: boolean;
  /** Whether the run begins with a long common log, and loses many requests at once. */
  isLong?: boolean;
  /** The chance that a node gets `Compact` after an event. */
  compactRate?: number;
}

const lossyNetwork = {
  delay: { min: 1, max: 30 },
  loss: 0.05,
  duplication: 0.1,
  late: { share: 0.05, delay: { min: 30, max: 1_000 } },
};

export function playRandomTerms(driver: Driver, terms: number, faults: Faults): void {
  const { sim, random, majority } = driver;
  const { hasLogs, hasBadNetwork } = faults;
  // Each run has its own mixture, because some faults hide the effect of others.
  const rates = { rival: random.pick([0, 0.3, 0.9]), comeback: random.pick([0, 0.9]) };
  if (faults.isLong) writeCommonLog(driver);
  const phase = disturbAfterChanges(driver, faults);
  if (hasBadNetwork && random.happens(0.5)) sim.suffer({ kind: 'network', network: lossyNetwork });

  let side = sim.nodes;
  const leaders: Address[] = [];
  while (leaders.length < terms) {
    Object.assign(phase, { isElecting: true, burstsLeft: 6 });
    if (hasBadNetwork && random.happens(rates.rival / 2)) splitElection(driver, side);
    const former = leaders.find((node) => side.includes(node) && random.happens(rates.comeback));
    const leader = elect(driver, side, former, rates.rival);
    phase.isElecting = false;
    lead(driver, leader, side, leaders.at(-1), faults);
    leaders.push(leader);
    side = replaceLeader(driver, leader, faults);
  }

  driver.afterTurn = undefined;
  sim.suffer({ kind: 'network', network: reliableNetwork });
  sim.heal();
  if (hasLogs && random.happens(0.5)) {
    // A bare majority whose logs differ needs each vote.
    driver.runOnly([...new Set([...leaders.toReversed(), ...sim.nodes])].slice(0, majority));
    requireAnswer(driver, 'append');
  }
  driver.runOnly(sim.nodes);
  if (faults.isLong) loseRequests(driver);
}

/** Sends one request after another, because a burst would test the design's number of calls. A report can leave out each of them. */
function writeCommonLog(driver: Driver): void {
  const { sim, clients, random } = driver;
  const { areReused } = clients;
  const leader = random.pick(sim.nodes);
  steps.elect(driver, leader, sim.nodes);
  clients.areReused = false;
  for (let i = random.between(10, 60); i > 0; i--) steps.write(driver, leader, sim.nodes, 'put');
  clients.areReused = areReused;
}

/** Lets a follower miss many requests of a leader that stays. */
function loseRequests(driver: Driver): void {
  const { sim, random } = driver;
  requireAnswer(driver, 'append');
  const leader = driver.leaderOf(sim.nodes) ?? random.pick(sim.nodes);
  const follower = random.pick(sim.nodes.filter((node) => node !== leader));
  driver.run(40);
  sim.partition([[follower]]);
  driver.sendBurst(leader, random.between(8, 12), 'append');
  driver.run(random.pick([12, 35]));
  sim.heal();
}

/** Restarts a node, or repeats its old messages, just after it has changed. A burst can cause a change, so `burstsLeft` limits them. */
function disturbAfterChanges(driver: Driver, faults: Faults): { isElecting: boolean; burstsLeft: number } {
  const { sim, random } = driver;
  const restartRate = faults.hasLogs ? random.pick([0, 0, 0.1, 0.5]) : 0;
  const burstSize = faults.hasBadNetwork ? random.pick([0, 0, 4, 12]) : 0;
  const phase = { isElecting: true, burstsLeft: 0 };
  const mayCompact = (node: Address): void => {
    if (faults.compactRate && random.happens(faults.compactRate)) driver.compact(node);
  };
  const summaries = new Map<Address, string>();
  driver.afterTurn = (node, { sends }) => {
    mayCompact(node);
    const { term, isLeader, log } = driver.view(node);
    const summary = `${term} ${isLeader} ${log.length}`;
    // A vote can leave the View as it is, so each message counts during an election.
    if (summaries.get(node) === summary && !(phase.isElecting && sends.length > 0)) return;
    summaries.set(node, summary);

    const hasBurst = burstSize > 0 && random.happens(0.5) && phase.burstsLeft-- > 0;
    const old = hasBurst ? driver.arrived.filter(({ to }) => to === node) : [];
    for (let i = 0; i < Math.min(burstSize, old.length); i++) sim.duplicate(random.pick(old));
    // A node that writes to several peers restarts less often, because some leaders must stay long enough to commit.
    if (random.happens(sends.length > 1 ? restartRate / 3 : restartRate)) driver.restart(node);
  };
  return phase;
}

/** Starts an election on each side of a partition. */
function splitElection(driver: Driver, side: readonly Address[]): void {
  const { sim, random } = driver;
  const order = random.shuffled(sim.nodes);
  sim.partition([order.slice(0, Math.floor(order.length / 2))]);
  for (const node of [order[0], order.at(-1)]) driver.expireTimeout(node as Address);
  driver.run(random.pick([15, 40]));
  sim.partition([side]);
}

/** Returns the leader of these nodes, or any of them if they elect none. Ends timeouts early, because waiting costs many calls. */
function elect(driver: Driver, side: readonly Address[], favourite: Address | undefined, rivalRate: number): Address {
  const { random } = driver;
  driver.expireTimeout(favourite ?? random.pick(side));
  if (random.happens(rivalRate)) driver.expireTimeout(random.pick(side));
  for (let attempt = 0; attempt < 4 && !driver.awaitLeader(side, 40); attempt++)
    driver.expireTimeout(random.pick(side));
  return driver.awaitLeader(side, 3_000) ?? random.pick(side);
}

/** Lets the leader commit something, or store requests on a minority, or both. */
function lead(
  driver: Driver,
  leader: Address,
  side: readonly Address[],
  former: Address | undefined,
  faults: Faults,
): void {
  const { sim, random, majority } = driver;
  const sendRequests = (count: number): void => {
    for (let i = 0; i < count && faults.hasLogs; i++)
      if (driver.clients.repeatsRequests && driver.clients.sent.length > 0 && random.happens(0.4))
        driver.clients.resend(leader, random.pick(driver.clients.sent.slice(-8)));
      else driver.clients.send(leader);
  };
  const reach = (count: number): void => {
    const group = [...new Set([leader, ...random.shuffled(side), ...sim.nodes])].slice(0, count);
    if (faults.hasBadNetwork) sim.partition([group]);
    else for (const node of sim.nodes) if (!group.includes(node)) sim.crash(node);
  };

  const fate = random.pick(['is cut off', 'is cut off', 'commits', 'commits', 'serves'] as const);
  if (fate === 'commits') {
    if (random.happens(0.5)) reach(majority);
    sendRequests(random.pick([0, 0, 1, 2]));
    const before = driver.view(leader).committed.length;
    driver.run(faults.hasLogs ? 100 : 10, () => driver.view(leader).committed.length > before);
    return;
  }
  if (fate === 'serves') {
    if (faults.hasBadNetwork && random.happens(0.5)) sim.heal();
    sendRequests(random.between(1, 4));
    driver.run(random.between(20, 100));
    if (faults.hasLogs && former) driver.clients.send(former, 'get', 'x');
  }
  reach(random.between(1, majority - 1));
  if (faults.isLong && random.happens(0.5)) driver.sendBurst(leader, random.between(8, 12));
  else sendRequests(random.pick([1, 1, 2, 5]));
  driver.run(random.pick([12, 35]));
}

/** Separates the leader from a majority, and returns that majority. */
function replaceLeader(driver: Driver, leader: Address, { hasLogs, hasBadNetwork }: Faults): Address[] {
  const { sim, random, majority } = driver;
  const others = random.shuffled(sim.nodes.filter((node) => node !== leader));
  const side = others.slice(0, random.happens(0.6) ? majority : others.length);
  if (hasLogs && random.happens(0.1)) driver.runOnly([]);
  if (hasLogs && random.happens(0.3)) driver.restart(leader);
  if (hasBadNetwork) sim.partition([side]);
  driver.runOnly(hasBadNetwork ? sim.nodes : side);
  if (hasBadNetwork && hasLogs && random.happens(0.04)) driver.expireLeader(leader);
  return side;
}
