/** Draws the requests of the simulated clients. Each written value is unique, so that its entry can be found in the log. */
import type { Index, KeyOperation, KeyVerb, NewLockSession, ReadMode } from '@weekend/raft';
import type { Random } from '@weekend/simulator';
import type { RequestKind } from '../plan.ts';
import type { ClientRequest, HttpRequest } from './http-requests.ts';

/** What a client knows when it chooses a request. */
export interface Knowledge {
  keys: readonly string[];
  sessions: readonly string[];
  /** Whether stage 05 keeps flags and indexes. */
  hasIndexes: boolean;
  /** Returns the recent `ModifyIndex` of a key, so that some conditions are true. */
  indexOf(key: string): Index;
  newValue(): string;
}

/** Some keys are prefixes of others. The last two have another order in UTF-8 than in UTF-16. */
export const keyNames = ['a', 'a/b', 'a/c/d', 'ab', 'b %41', 'a/c/e', 'a/\uffee', 'a/😀'];
const prefixes = ['', 'a', 'a/', 'a/c/', 'b'];
const modes: ReadMode[] = ['consistent', 'consistent', 'default', 'stale'];
const unconditionalVerbs: KeyVerb[] = ['set', 'set', 'delete', 'delete-tree', 'get-tree'];
const indexVerbs: KeyVerb[] = ['cas', 'check-index', 'delete-cas'];
const otherVerbs =
  'set set lock unlock get get-or-empty get-tree check-session check-not-exists delete delete-tree'.split(
    ' ',
  ) as KeyVerb[];

export function randomRequest(kind: Exclude<RequestKind, 'other'>, random: Random, known: Knowledge): ClientRequest {
  const operation = randomOperation(random, known);
  const { key, value, flags, index, session } = operation;
  const [prefix, mode] = [random.pick(prefixes), random.pick(modes)];
  const cas = known.hasIndexes && random.happens(0.4) && { cas: index };
  const blocking = known.hasIndexes && random.happens(0.25) && { blocking: { index: Math.max(1, index), wait: 300 } };
  const createSession: ClientRequest = { kind: 'session-create', session: randomSession(random, value) };
  const operations = () => Array.from({ length: random.between(1, 4) }, () => randomOperation(random, known));
  const choices: Record<typeof kind, () => ClientRequest[]> = {
    write: () => [{ kind: 'put', key, value, flags, ...cas }],
    delete: () => [
      { kind: 'delete', key, ...cas },
      random.happens(0.5) ? { kind: 'delete', key } : { kind: 'delete-tree', prefix },
    ],
    read: () => [
      {
        kind: 'get',
        key,
        mode,
        ...blocking,
        ...(mode === 'stale' && { maxStale: random.pick([0, 10]) }),
        ...(random.happens(0.2) && { form: 'raw' }),
      },
    ],
    list: () => [{ kind: 'list', prefix, mode, ...blocking, ...(random.happens(0.3) && { form: 'keys' }) }],
    transaction: () => [
      { kind: 'transaction', operations: operations() },
      {
        kind: 'transaction',
        operations: operations().map((each) => ({ ...each, verb: random.pick(unconditionalVerbs) })),
      },
    ],
    session: () => [
      createSession,
      { kind: 'session-list', ...(random.happens(0.5) && { session }) },
      { kind: random.pick(['session-renew', 'session-destroy']), session },
    ],
    lock: () => [
      random.happens(0.7) && known.sessions.length > 0 ? { kind: 'session-destroy', session } : createSession,
      ...(['lock', 'lock', 'lock', 'unlock'] as const).map((verb) =>
        known.sessions.length > 0 ? lockRequest({ ...operation, verb }) : createSession,
      ),
      createSession,
    ],
  };
  return random.pick(choices[kind]());
}

export const lockRequest = (operation: KeyOperation): ClientRequest => ({
  kind: 'transaction',
  operations: [{ ...operation, index: 0 }],
  form: 'parameter',
});

function randomOperation(random: Random, { keys, sessions, hasIndexes, indexOf, newValue }: Knowledge): KeyOperation {
  const key = random.pick(keys);
  return {
    verb: random.pick(hasIndexes ? [...otherVerbs, ...indexVerbs] : otherVerbs),
    key,
    value: newValue(),
    flags: hasIndexes ? random.pick([0, 1, random.below(2 ** 32)]) : 0,
    index: random.pick([0, 1, indexOf(key), indexOf(key), indexOf(key) + 1]),
    session: sessions.at(-random.between(1, 3)) ?? sessions[0] ?? 'none',
  };
}

export const randomSession = (random: Random, name: string): NewLockSession => ({
  key: '',
  name,
  node: '',
  ttl: random.pick([0, 10_000, 10_000 + random.below(5_000)]),
  lockDelay: random.pick([0, 0, 300, 15_000]),
  behavior: random.pick(['release', 'delete']),
});

/** Draws unusual numbers and durations from their grammar. Some are invalid. None of them may harm the cluster. */
export function randomUnusualRequest(random: Random, value: string): HttpRequest {
  const number = (): number => random.below(10 ** random.below(21));
  const duration = (): string =>
    random.below(31) + random.pick(['', `.${random.below(100)}`]) + random.pick(['ns', 'us', 'ms', 's', 'm', 'h']);
  return random.pick<HttpRequest>([
    ['DELETE', `/v1/kv/x?cas=${number()}`],
    ['PUT', `/v1/kv/x?flags=${number()}`, value],
    ['PUT', '/v1/txn', JSON.stringify([{ KV: { Verb: 'set', Key: 'x', Value: btoa(value), Flags: number() } }])],
    ['PUT', '/v1/session/create', JSON.stringify({ TTL: duration(), LockDelay: random.pick([number(), duration()]) })],
    ['GET', `/v1/kv/x?index=${number()}&wait=200ms&max_stale=${duration()}`],
  ]);
}
