/** The hidden tests of stage 99: one for each milestone. Each plays seeded runs, because the suite knows no message of the student. */
import type { Functions } from '../../../../../solutions/99-own-raft/own-raft.ts';
import type { MilestoneTests } from '../../suite.ts';
import { failure } from './check.ts';
import type { Driver } from './driver.ts';
import { limits } from './limits.ts';
import { requireHeartbeats } from './plots/heartbeats.ts';
import { playLateCandidate } from './plots/late-candidate.ts';
import { playFigure8, repairTail } from './plots/long-logs.ts';
import { playOldMessages } from './plots/old-messages.ts';
import { playRandomTerms } from './plots/random-terms.ts';
import { repeatWrites } from './plots/repeated-writes.ts';
import { playRivals } from './plots/rivals.ts';
import { playSecondRead } from './plots/second-read.ts';
import { playSecondTerm } from './plots/second-term.ts';
import { playSnapshots } from './plots/snapshots.ts';
import { requireAnswer, requireCatchUp, requireLeader, requireReply, requireService } from './progress.ts';
import { runs, withNote } from './runs.ts';
import type { en } from './texts/en.ts';

export const tests: MilestoneTests<Functions, typeof en> = {
  elects: runs(80, (driver, seed) => {
    if (seed % 7 === 1) requireLeader(driver, 2 * limits.maxTimeout);
    playRandomTerms(driver, 4, { hasLogs: false, hasBadNetwork: true });
    requireLeader(driver, 0);
  }),
  replicates: withNote(
    runs(7, (driver, seed) => (seed % 7 === 0 ? storeLongValue(driver) : serveClients(driver))),
    (driver) => requireAnswer(driver, 'get', 'constructor'),
    () => failure('inherited-key'),
  ),
  failover: runs(30, crashLeaders),
  restarts: runs(120, (driver, seed) => {
    allowLongPuts(driver, seed);
    playRandomTerms(driver, 6, { hasLogs: true, hasBadNetwork: false });
    requireService(driver);
  }),
  partitions: runs(600, disturbInAllWays, { hasProbes: true }),
  once: runs(64, (driver, seed) => {
    driver.clients.repeatsRequests = true;
    driver.clients.areReused = true;
    if (seed % 7 === 1 || seed % 7 === 4) repeatWrites(driver, seed % 7 === 4);
    else if (seed % 7 === 6) playOldMessages(driver);
    else disturbNetwork(driver, seed);
  }),
  // Few messages are no success if the answers are wrong.
  frugal: runs(6, (driver) => {
    serveClients(driver);
    countMessages(driver);
  }),
  compacts: runs(200, playSnapshots, { hasProbes: true }),
};

function serveClients(driver: Driver): void {
  const { sim, random } = driver;
  driver.clients.areReused = true;
  const leader = requireLeader(driver, 0);
  requireAnswer(driver, 'get', 'x');
  requireAnswer(driver, 'append');
  requireAnswer(driver, 'get', 'x');
  const put = driver.clients.send(leader, 'put', 'y', '');
  driver.run(limits.answer, () => driver.judge.history.hasReply(put));
  requireAnswer(driver, 'get', 'y');
  for (const node of sim.nodes) if (node !== leader) requireReply(driver, node);
  for (let i = 0; i < 12; i++) {
    for (const node of sim.nodes) driver.clients.send(node, undefined, random.pick(['x', 'y']));
    driver.run(random.between(0, 40));
  }
  requireService(driver);
}

function storeLongValue(driver: Driver): void {
  requireAnswer(driver, 'append');
  requireAnswer(driver, 'long put');
  requireService(driver);
  requireAnswer(driver, 'get', 'z');
}

/** Only a few, because each one gives a design with snapshots 30 more seconds for an answer. */
function allowLongPuts({ clients }: Driver, seed: number): void {
  if (seed % 5 === 0) clients.longPutsLeft = 3;
}

function crashLeaders(driver: Driver, seed: number): void {
  const { sim, random } = driver;
  allowLongPuts(driver, seed);
  while (driver.running.length > driver.majority) {
    requireAnswer(driver, 'append');
    const leader = driver.leaderOf(driver.running) ?? random.pick(driver.running);
    // These followers miss the last entries.
    for (const node of random.shuffled(sim.nodes).slice(0, 2)) if (random.happens(0.6)) sim.cut(leader, node);
    for (let i = 0; i < 3; i++) driver.clients.send(leader);
    driver.run(random.between(1, 60));
    sim.crash(leader);
    driver.run(10);
    sim.heal();
  }
  requireService(driver);
}

/** The kinds of runs alternate, because a costly design gets only the first ones. A multiple of 6 has three nodes. */
function disturbInAllWays(driver: Driver, seed: number): void {
  const count = (logLengths.at(Math.floor(seed / 60) % logLengths.length) ?? 0) + driver.random.below(8);
  if (seed % 60 === 12) playFigure8(driver, count);
  else if (seed % 60 === 24) playFigure8(driver, 8, 'long put');
  else if (seed % 60 === 36) repairTail(driver, 8, 'long put');
  else if (seed % 60 === 48) repairTail(driver, count);
  else if (seed % 11 === 3) playOldMessages(driver);
  else if (seed % 37 === 5) requireHeartbeats(driver, seed % 2 === 0);
  else if (seed % 17 === 6) playRivals(driver);
  else if (seed % 41 === 8) playSecondRead(driver);
  else disturbNetwork(driver, seed);
}

/** Above the usual limits for the entries of a message. */
const logLengths = [70, 20, 150, 40, 110];

function disturbNetwork(driver: Driver, seed: number): void {
  allowLongPuts(driver, seed);
  if (seed % 7 === 0) playSecondTerm(driver);
  else if (seed % 13 === 4) playLateCandidate(driver);
  else if (seed % 23 === 9) playRandomTerms(driver, 4, { hasLogs: true, hasBadNetwork: true, isLong: true });
  else playRandomTerms(driver, 8, { hasLogs: true, hasBadNetwork: true });
  driver.sim.heal();
  if (seed % 5 === 0) requireCatchUp(driver);
  requireService(driver);
}

function countMessages(driver: Driver): void {
  const { sim } = driver;
  const { now, messagesSent } = sim;
  for (let i = 0; i < 20; i++) requireAnswer(driver, 'append');
  const ms = Math.round(sim.now - now);
  const count = sim.messagesSent - messagesSent;
  const max = 20 * (4 * (sim.nodes.length - 1) + 2);
  if (ms > 800 || count > max) throw failure('slow-writes', { node: driver.leaderOf(sim.nodes) ?? '', ms, count, max });
}
