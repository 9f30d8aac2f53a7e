/** Checks that each request gets a reply, and that each reply agrees with the committed log. */
import type { Answer, Index, State } from '@weekend/raft';
import { check, failure } from '../check.ts';
import { formatId, formatReply, formatRequest, isSameId, keyOf } from '../client-requests.ts';
import type { Cluster } from '../cluster.ts';
import { type ClientRequest, describe, noReply } from '../sent-requests.ts';
import type { Attempt } from './clients.ts';

/** Expects a reply within a second. A node that has stayed the leader must not refuse the request. */
export function waitForReply(cluster: Cluster, { request, earlierReplies, servingTerm, needsReply }: Attempt): void {
  if (!needsReply) return;
  const { node, ask, answers } = request;
  const expected = 'mode' in ask ? 'read' : 'written';
  const isReplaced = (): boolean =>
    cluster.sim.nodes.some((each) => cluster.state(each).currentTerm > (servingTerm ?? -1));
  const mustServe = (): boolean => ('mode' in ask && ask.mode === 'stale') || (cluster.leads(node) && !isReplaced());
  const isRight = ({ kind }: Answer): boolean => kind === expected || !mustServe();
  const isDone = cluster.within(1000, () => answers.findLastIndex(isRight) >= earlierReplies);
  if (answers.length === earlierReplies) throw noReply(request, 1000, cluster.state(node));
  // A refusal of a repeated request can belong to another copy.
  const wrong = isDone && request.attempts.length > 1 ? undefined : answers.findLast((each) => !isRight(each));
  if (wrong) throw failure('wrong-reply', { ...describe(request), reply: formatReply(wrong), expected });
}

type Operation = Pick<ClientRequest, 'id' | 'ask'>;

/** A committed write that must change the store. */
interface Executed extends Operation {
  index: Index;
}

const isCopy = (a: Operation, b: Operation): boolean =>
  isSameId(a.id, b.id) && formatRequest(a.ask) === formatRequest(b.ask);

/** `leader` must have committed its whole log. */
export function checkReplies(leader: State, attempts: readonly Attempt[]): void {
  const timesSent = (write: Operation): number => attempts.filter(({ request }) => isCopy(request, write)).length;
  const executed: Executed[] = [];
  for (const [i, { command }] of leader.log.entries()) {
    if (command.kind !== 'write') continue;
    const write = { id: command.id, ask: command.write, index: i + 1 };
    const allowed = write.id.session === null ? timesSent(write) : 1;
    if (executed.filter((each) => isCopy(each, write)).length < allowed) executed.push(write);
  }
  for (const { request } of attempts) if (!('mode' in request.ask)) checkWrite(request, timesSent(request), executed);
  for (const attempt of attempts) checkRead(attempt, executed);
}

function checkWrite(request: ClientRequest, timesSent: number, executed: readonly Executed[]): void {
  const indexes = executed.filter((each) => isCopy(each, request)).map(({ index }) => index);
  const [first] = indexes;
  for (const answer of request.answers) {
    if (answer.kind === 'written' && answer.done && indexes.includes(answer.index)) continue;
    const values = { ...describe(request), write: formatRequest(request.ask), reply: formatReply(answer) };
    if (answer.kind === 'written') {
      const claim = { ...values, id: formatId(request.id), index: answer.index };
      check(first !== undefined, 'unknown-write-confirmed', claim);
      check(answer.done, 'wrong-reply', { ...values, expected: 'done' });
      const isRetry = request.id.session !== null && timesSent > 1 && answer.index > first;
      throw isRetry
        ? failure('copy-executed', { ...claim, first })
        : failure('wrong-write-index', { ...values, index: first });
    }
    check(answer.kind !== 'not-leader' || first === undefined || timesSent > 1, 'unsure-write-refused', values);
    check(answer.kind !== 'expired', 'expired-session', values);
  }
}

/** A stale read returns the value after the entry `visible`. Other reads may also return a later value. */
function checkRead(
  { request, visible, committed = Number.POSITIVE_INFINITY }: Attempt,
  executed: readonly Executed[],
): void {
  const { ask: read, answers } = request;
  if (read.kind !== 'get') return;
  const writes = executed.filter(({ ask }) => keyOf(ask) === read.key);
  const last = writes.findLast(({ index }) => index <= visible);
  const later = read.mode === 'stale' ? [] : writes.filter(({ index }) => visible < index && index <= committed);
  for (const { pairs } of answers.filter((each) => each.kind === 'read')) {
    const found = pairs[0]?.value ?? null;
    if ([last, ...later].some((each) => valueAfter(each) === found)) continue;
    const cause = { write: last ? formatRequest(last.ask) : null, index: last?.index ?? 0 };
    throw failure('value-differs-from-log', { ...describe(request), ...cause, found, expected: valueAfter(last) });
  }
}

const valueAfter = (write: Executed | undefined): string | null => (write?.ask.kind === 'put' ? write.ask.value : null);
