/** The requests of a scenario, and the mistakes in their replies. */
import type { Address, Millis } from '@weekend/protocol';
import {
  type Answer,
  type Message,
  type Read,
  type RequestId,
  type State,
  type Term,
  termAt,
  type Write,
} from '@weekend/raft';
import type { CheckFailed } from '../../check.ts';
import { formatValue } from '../raft/well-formed.ts';
import { check, failure } from './check.ts';
import { formatId, formatReply, formatRequest, isSameId, keyOf } from './client-requests.ts';
import type { Clue } from './texts/clues.en.ts';

/** A request of a client, with the replies so far. */
export interface ClientRequest {
  client: Address;
  id: RequestId;
  ask: Read | Write;
  /** The node to which the request was sent most recently. */
  node: Address;
  /** For each time that the request arrived: its order among all events, and the role and term of the node. */
  attempts: { order: number; isLeader: boolean; term: number }[];
  answers: Answer[];
  /** The last message other than a `Reply` that its node has sent to the client. */
  otherMessage?: Message;
  /** Whether it has waited together with another read, if it is a read, or with another write. */
  isOneOfSeveral?: true;
  /** Whether it is a read that is not stale, and the node has answered it at once, before the time in `state.kv.leaseUntil`. */
  hasLease?: true;
  /** Whether it is a read, and its node uses the rounds of step 11. */
  hasRounds?: true;
}

/** Returns the values with which a mistake names a request. */
export const describe = ({ node, client, ask, id, hasLease, hasRounds }: ClientRequest) => ({
  node,
  client,
  request: formatRequest(ask),
  requestId: formatId(id),
  ...(hasLease && { hasLease }),
  ...(hasRounds && { hasRounds }),
});

/** Returns the earlier reply as a value of a mistake, if the node had refused or given up the request before its `wrong` reply. */
export function describeFirstReply(
  { attempts, answers: [first] }: ClientRequest,
  wrong: Answer['kind'],
): { firstReply?: string } {
  const hasGivenUp = first?.kind === 'unknown' || first?.kind === 'not-leader';
  return attempts.length === 1 && hasGivenUp && first.kind !== wrong ? { firstReply: formatReply(first) } : {};
}

/** Returns whether two reads, or two writes, wait at the same node in the same term. */
export const waitTogether = (a: ClientRequest, b: ClientRequest): boolean =>
  a !== b &&
  a.answers.length + b.answers.length === 0 &&
  a.node === b.node &&
  'mode' in a.ask === 'mode' in b.ask &&
  lastAttempt(a).term === lastAttempt(b).term;

/** `state`: the current state of the node that should have replied. `lostIn`: the term in which its last round lost a message. */
export function noReply(asked: ClientRequest, ms: Millis, state?: State, lostIn?: Term): CheckFailed {
  if (asked.otherMessage) return failure('not-a-reply', { ...describe(asked), sent: formatValue(asked.otherMessage) });
  const { isLeader, term } = lastAttempt(asked);
  const isNew = state && 'mode' in asked.ask && termAt(state.log, state.commitIndex) !== term;
  const isDeposed = state && (state.currentTerm !== term || state.role.kind !== 'leader');
  const role = !isLeader ? 'other' : isDeposed ? 'deposed' : isNew ? 'new' : 'leader';
  const isRetry = asked.attempts.length > 1 && asked.id.session !== null && !('mode' in asked.ask);
  const clue = state && role === 'leader' && !isRetry && findClue(asked, state, lostIn === term);
  return failure('no-reply', { ...describe(asked), ms, role, ...(isRetry && { isRetry }), ...(clue && { clue }) });
}

/** Returns what the leader's state shows about a request without a reply. */
function findClue(
  { ask, client, id, isOneOfSeveral }: ClientRequest,
  { kv, lastApplied }: State,
  isLost: boolean,
): Clue | undefined {
  if (!('mode' in ask)) return isOneOfSeveral && 'several-writes';
  if (ask.mode === 'stale' || !Array.isArray(kv.reads)) return undefined;
  const item = kv.reads.find((each) => each?.from === client && each.id?.seq === id.seq);
  if (item && item.round > kv.confirmed) return isLost ? 'lost-round' : 'open-round';
  // A read with round 0 waits for a no-op instead of a round.
  if (item && item.round > 0) return item.readIndex > lastApplied ? 'unapplied-index' : 'confirmed-round';
  return isOneOfSeveral && 'several-reads';
}

/** Returns the mistake that explains a wrong value best. `all`: the requests of the scenario. */
export function wrongValue(read: ClientRequest, found: Value, expected: Value, all: ClientRequest[]): CheckFailed {
  const values = { ...describe(read), found: found ?? null, expected: expected ?? null };
  const writes = all.filter(({ ask }) => !('mode' in ask) && keyOf(ask).startsWith(keyOf(read.ask)));
  const lastWriteOf = (value: Value) =>
    writes.findLast(({ ask }) => ('value' in ask ? ask.value : undefined) === value);
  const [right, wrong] = [lastWriteOf(expected), lastWriteOf(found)];
  if (!right) return failure('wrong-value', values);
  if (wrong && lastAttempt(wrong).order > (right.attempts[0]?.order ?? 0)) {
    const later = { ...values, write: formatRequest(wrong.ask) };
    if (wrong.attempts.length > 1) return failure('repetition-executed', later);
    if (wrong.answers.length === 0) return failure('uncommitted-value', later);
  }
  const earlier = { ...values, write: formatRequest(right.ask), writer: right.node };
  const role = outdatedRole(read, lastAttempt(right).term);
  if (role) return failure('outdated-value', { ...earlier, role, ...describeFirstReply(read, 'read') });
  return failure('write-not-visible', { ...earlier, hasSession: right.id.session !== null });
}

/** Returns why the node that answered a read can be missing a write of this term. A stale read needs no reason. */
function outdatedRole(read: ClientRequest, written: number) {
  const { isLeader, term } = lastAttempt(read);
  if ('mode' in read.ask && read.ask.mode === 'stale') return undefined;
  if (!isLeader) return 'other';
  return term === written ? undefined : term < written ? 'replaced' : 'new';
}

const lastAttempt = ({ attempts }: ClientRequest) => attempts.at(-1) as ClientRequest['attempts'][number];

type Value = string | undefined;

/** Checks that each reply to a repeated write is the same as `first`. A copy of `older` arrived before the last repetition. */
export function checkSameReplies(asked: ClientRequest, first = asked.answers[0], older?: ClientRequest): void {
  for (const [i, other] of asked.answers.entries()) {
    const isWritten = first?.kind === 'written' && other.kind === 'written';
    const values = {
      ...describe(asked),
      id: formatId(asked.id),
      first: formatReply(first),
      second: formatReply(other),
      ...(older &&
        i === asked.answers.length - 1 && { older: `\`${formatRequest(older.ask)}\` ${formatId(older.id)}` }),
    };
    check(isWritten && first.done === other.done && first.index === other.index, 'different-reply-to-copy', values);
  }
}

/** Checks that a write that was committed has not got the reply `not-leader`. */
export function checkNotRefused(request: ClientRequest): void {
  const values = { ...describe(request), write: formatRequest(request.ask), reply: '`not-leader`' };
  const isRefused = request.answers.some(({ kind }) => kind === 'not-leader');
  check(!isRefused, 'unsure-write-refused', { ...values, ...describeFirstReply(request, 'not-leader') });
}

/** Adds a message that `node` has sent to the request to which it belongs. */
export function recordMessage(requests: readonly ClientRequest[], node: Address, to: Address, message: Message): void {
  const ofClient = requests.filter((each) => each.client === to);
  const [first] = ofClient;
  if (!first) return;
  if (message.kind !== 'Reply') {
    for (const each of ofClient) if (each.node === node) each.otherMessage = message;
    return;
  }

  const { id, answer } = message;
  const asked = ofClient.find((each) => isSameId(id, each.id));
  check(asked !== undefined, 'wrong-request-id', {
    ...describe(first),
    node,
    found: formatId(id),
    expected: formatId(first.id),
  });
  const isWrite = asked.ask.kind !== 'get' && asked.ask.kind !== 'list';
  const fits = isWrite ? answer.kind !== 'read' : answer.kind !== 'written' && answer.kind !== 'expired';
  const expected = isWrite ? ('write-result' as const) : ('read-result' as const);
  check(fits, 'wrong-reply', { ...describe(asked), node, reply: formatReply(answer), expected });
  asked.answers.push(answer);
}
