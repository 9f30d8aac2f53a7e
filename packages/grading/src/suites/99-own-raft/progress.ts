/** Requires progress while there are no faults: a leader that stays, answers, and commits on all running nodes. */
import type { Address, Millis } from '@weekend/protocol';
import type { Request } from '../../../../../solutions/99-own-raft/own-raft.ts';
import type { CheckFailed } from '../../check.ts';
import { failure } from './check.ts';
import type { Operation } from './clients.ts';
import type { Driver } from './driver.ts';
import { limits } from './limits.ts';
import { nameRequest } from './notation.ts';

/** Returns a leader whose term all nodes know, after it has stayed for a further `duration`. */
export function requireLeader(driver: Driver, duration: Millis): Address {
  const { sim, running } = driver;
  let leader = '';
  let term = 0;
  const findRival = (): Address | undefined =>
    running.find((node) => driver.view(node).term !== term || (node === leader && !driver.view(node).isLeader));
  const hasRival = (): boolean => findRival() !== undefined;
  const isSettled = (): boolean => {
    leader = driver.leaderOf(running) ?? '';
    term = leader ? driver.view(leader).term : 0;
    return leader !== '' && !hasRival();
  };
  // Until its first heartbeats have arrived, a correct leader can lose its role.
  for (let attempt = 0; attempt < 20; attempt++) {
    if (!driver.run(limits.election, isSettled)) throw noLeader(driver);
    if (!driver.run(2 * limits.maxHeartbeat, hasRival)) break;
  }
  if (!driver.run(duration, hasRival)) return leader;

  const node = findRival() as Address;
  const heardAt = driver.arrived.findLast(({ from, to }) => from === leader && to === node)?.due ?? 0;
  throw failure('leader-changes', { node, leader, silence: Math.round(sim.now - heardAt) });
}

/** Sends a request to the leader, and tries again each second until it gets an answer. `repeated`: one to send again. */
export function requireAnswer(driver: Driver, op: Operation, key?: string, repeated?: Request): void {
  const { clients } = driver;
  const { history } = driver.judge;
  const answers = repeated ? history.countAnswers(repeated) : 0;
  const addresses: Address[] = [];
  let request = repeated;
  const send = (leader: Address): void => {
    if (request && clients.repeatsRequests) clients.resend(leader, request);
    else request = clients.send(leader, op, key);
    addresses.push(clients.addressOf(request));
  };
  const late = tryWithLeader(driver, (leader) => {
    send(leader);
    return driver.run(1_000, () => history.hasAnswerAt(request as Request, addresses));
  });
  if (!late || !request) return;

  const values = { node: late.leader, ms: late.ms, request: nameRequest(request) };
  if (history.countAnswers(request) > answers) throw failure('old-address', values);

  const { log, committed } = driver.view(late.leader);
  const isSame = (each: Request): boolean => each === history.find(request);
  const { loss } = driver.judge.logs;
  const reached = committed.some(isSame) ? 'commit' : log.some(isSame) ? 'log' : op === 'get' ? 'get' : 'node';
  if (repeated || !log.some(isSame)) {
    send(late.leader);
    driver.awaitRequest();
  }
  if (repeated) throw failure('no-second-answer', values);
  throw failure('no-answer', { ...values, reached: reached === 'log' && op === 'long put' ? 'long' : reached, loss });
}

/** A follower must refuse a request, or get it answered. */
export function requireReply(driver: Driver, node: Address): void {
  const request = driver.clients.send(node);
  if (driver.run(limits.answer, () => driver.judge.history.hasReply(request))) return;
  driver.clients.send(node, request.op);
  driver.awaitRequest();
  throw failure('no-reply', { node, request: nameRequest(request), ms: limits.answer });
}

/** The running nodes must serve clients, and learn of all commits. */
export function requireService(driver: Driver): void {
  requireAnswer(driver, 'append');
  requireAnswer(driver, 'get', 'x');
  requireAnswer(driver, 'get', 'y');

  const { commits } = driver.judge.logs;
  const findBehind = (): Address | undefined =>
    driver.running.find((node) => driver.view(node).committed.length < commits.length);
  const late = tryWithLeader(driver, (leader) => {
    // Without a no-op, a new leader learns of old commits only through a new write.
    if (driver.view(leader).term !== commits.at(-1)?.term) driver.clients.send(leader, 'append');
    return driver.run(1_000, () => findBehind() === undefined);
  });
  const node = findBehind();
  if (late && node) throw staysBehind(driver, node, late, commits.length);
}

/**
 * Without a new request, the running nodes must learn of the leader's commits. This holds only if the latest commit is of the
 * leader's term, because a correct follower may commit only up to an entry of that term.
 */
export function requireCatchUp(driver: Driver): void {
  const count = (node: Address): number => driver.view(node).committed.length;
  const findBehind = (leader: Address): Address | undefined =>
    driver.running.find((node) => count(node) < count(leader));
  const late = tryWithLeader(driver, (leader) => {
    const hasOwnCommit = driver.judge.logs.commits.at(-1)?.term === driver.view(leader).term;
    return !hasOwnCommit || driver.run(1_000, () => findBehind(leader) === undefined);
  });
  const node = late && findBehind(late.leader);
  if (node) throw staysBehind(driver, node, late, count(late.leader));
}

/** After `Compact`, a node must delete most of its committed requests. */
export function requireShortLog(driver: Driver, node: Address): void {
  const { length } = driver.view(node).committed;
  const countKept = (): number => length - (driver.view(node).compacted ?? 0);
  driver.compact(node);
  if (!driver.run(limits.compact, () => countKept() <= limits.maxKept))
    throw failure('long-log', { node, count: countKept() });
}

function staysBehind(driver: Driver, node: Address, late: { leader: Address; ms: Millis }, all: number): CheckFailed {
  const { term, log, committed } = driver.view(node);
  const { commits, loss } = driver.judge.logs;
  const hasAll = commits.slice(0, all).every(({ request }, i) => log[i] === request);
  const isAhead = term > driver.view(late.leader).term;
  return failure('stays-behind', { node, ...late, count: committed.length, all, hasAll, isAhead, loss });
}

/** Repeats `attempt` until it returns true. If one leader runs out of time, returns that leader and its time. */
function tryWithLeader(
  driver: Driver,
  attempt: (leader: Address) => boolean,
): { leader: Address; ms: Millis } | undefined {
  const { sim, running } = driver;
  const start = sim.now;
  const allowedTime = createTimeLimit(driver);
  while (sim.now < start + limits.election) {
    const leader = driver.awaitLeader(running, limits.election);
    if (!leader) throw noLeader(driver);
    const { term } = driver.view(leader);
    const since = sim.now;
    while (driver.leaderOf(running) === leader && driver.view(leader).term === term) {
      if (sim.now >= since + allowedTime()) return { leader, ms: allowedTime() };
      if (attempt(leader)) return undefined;
    }
  }
  // Leaders came and went. The next change shows the node that causes this.
  requireLeader(driver, limits.answer);
  throw noLeader(driver);
}

/** Returns a function for the time that one leader has. A write that is not committed adds time only if a transfer can include it. */
function createTimeLimit(driver: Driver): () => Millis {
  const { running, judge } = driver;
  // Each leader can have added an entry that no View shows.
  const entries = Math.max(...running.map((node) => driver.view(node).log.length)) + judge.logs.leaders.size;
  const requests = driver.view(running[0] ?? '').compacted === undefined ? [] : [...driver.clients.sent];
  return () => {
    const committed = new Set(judge.logs.commits.map(({ request }) => request));
    const hasSnapshot = driver.running.some((node) => driver.view(node).compacted);
    const done = requests.filter((each) => hasSnapshot || committed.has(judge.history.find(each) as Request));
    const characters = done.reduce((sum, each) => sum + (each.op === 'get' ? 0 : each.value.length), 0);
    const transfer = Math.ceil(characters / 50) * 50 * limits.answerPerCharacter;
    return limits.answer + entries * limits.answerPerEntry + transfer;
  };
}

function noLeader(driver: Driver): CheckFailed {
  const views = driver.running.map((node) => driver.view(node));
  const idle = driver.running.find((node) => driver.sim.timers(node).length === 0);
  const leader = driver.leaderOf(driver.running);
  const ahead = leader && driver.running.find((node) => driver.view(node).term > driver.view(leader).term);
  const node = idle ?? ahead ?? leader ?? driver.running[0] ?? '';
  const hasLogs = views.some(({ log }) => log.length > 0);
  const cause = driver.arrived.length === 0 ? 'silence' : hasLogs ? 'logs' : 'votes';
  const nodes = driver.running.join(', ');
  const observed = { hasNoTimer: node === idle, isAhead: node === ahead };
  return failure('no-leader', { node, ms: limits.election, nodes, cause, ...observed });
}
