/** Converts an operation to an HTTP request, and its response and the model's outcome to texts that can be compared. */
import type { Index, KeyOperation, LockSession } from '@weekend/raft';
import { formatKey, type Key, type Operation, type Outcome } from '../model/store-model.ts';
import type { HttpResult } from '../run-context.ts';

export type HttpRequest = [method: string, path: string, body?: string];

export type ClientRequest = Operation & {
  /** `parameter`: a transaction with one lock operation is sent as `?acquire` or `?release`. */
  form?: 'raw' | 'keys' | 'parameter';
  /** For a stale `get`: `?max_stale` in milliseconds. */
  maxStale?: number;
  /** Makes a read a blocking query. `wait` is in milliseconds. */
  blocking?: { index: Index; wait: number };
};

export function toHttp(request: ClientRequest): HttpRequest {
  const { form, blocking } = request;
  const waits = blocking ? `&index=${blocking.index}&wait=${blocking.wait}ms` : '';
  const maxStale = request.maxStale ? `&max_stale=${request.maxStale}ms` : '';
  const cas = 'cas' in request ? `&cas=${request.cas}` : '';
  switch (request.kind) {
    case 'get':
      return ['GET', `${pathOf(request.key)}${request.mode}${form ? '&raw' : ''}${waits}${maxStale}`];
    case 'list':
      return ['GET', `${pathOf(request.prefix)}${request.mode}&${form ? 'keys&separator=/' : 'recurse'}${waits}`];
    case 'put':
      return ['PUT', `${pathOf(request.key)}flags=${request.flags}${cas}`, request.value];
    case 'delete':
      return ['DELETE', pathOf(request.key) + cas];
    case 'delete-tree':
      return ['DELETE', `${pathOf(request.prefix)}recurse`];
    case 'transaction':
      return form ? lockToHttp(request.operations[0] as KeyOperation) : transactionToHttp(request.operations);
    case 'session-create': {
      const { name, ttl, lockDelay, behavior } = request.session;
      const body = {
        name,
        behavior,
        TTL: `${ttl / 1000}s`,
        LockDelay: lockDelay === 15_000 ? undefined : `${lockDelay}ms`,
      };
      return ['PUT', '/v1/session/create', JSON.stringify(body)];
    }
    case 'session-list':
      return ['GET', `/v1/session/${request.session ? `info/${request.session}` : 'list'}?${waits}`];
    default:
      return ['PUT', `/v1/${request.kind.replace('-', '/')}/${'session' in request && request.session}`];
  }
}

const lockToHttp = ({ verb, key, value, flags, session }: KeyOperation): HttpRequest => [
  'PUT',
  `${pathOf(key)}flags=${flags}&${verb === 'lock' ? 'acquire' : 'release'}=${session}`,
  value,
];

const transactionToHttp = (operations: readonly KeyOperation[]): HttpRequest => [
  'PUT',
  '/v1/txn',
  JSON.stringify(operations.map((each) => ({ KV: { ...each, value: btoa(each.value) } }))),
];

const pathOf = (key: string): string => `/v1/kv/${encodeURIComponent(key)}?`;

/** Returns the text that `describeResponse` must return for this outcome, or undefined if any response is correct. */
export function describeOutcome(request: ClientRequest, outcome: Outcome, hasIndexes: boolean): string | undefined {
  const { done, keys, errors, sessions } = outcome;
  if (request.kind === 'session-create') return sessions?.[0]?.key;
  if (request.form === 'parameter' || request.kind === 'session-destroy') return String(done);
  if (request.form === 'raw') return keys?.[0]?.value ?? '';
  if (request.form === 'keys' && request.kind === 'list') {
    const { length } = request.prefix;
    return String([...new Set(keys?.map(({ key }) => key.slice(0, key.indexOf('/', length) + 1 || undefined)))]);
  }
  if (errors) return `failed: ${errors}`;
  if (keys) return keys.map((key) => formatKey(key, hasIndexes)).join(' ');
  return sessions ? sessions.map(formatSession).sort().join(' ') : done?.toString();
}

export function describeResponse(request: ClientRequest, { status, text }: HttpResult, hasIndexes: boolean): string {
  if (status === 404) return '';
  if (request.form === 'parameter' && /^(invalid|missing) session/.test(text)) return 'false';
  if (status !== 200 && status !== 409) return `${status} ${text}`;
  if (request.form === 'raw') return text;
  const body = JSON.parse(text);
  if (request.kind === 'session-create') return body.ID;
  if (request.form || typeof body === 'boolean') return String(body);
  if (request.kind.startsWith('session')) return body.map(sessionFromJson).map(formatSession).sort().join(' ');
  if (body.Errors) return `failed: ${body.Errors.map(({ OpIndex }: { OpIndex: number }) => OpIndex)}`;
  const keys: Json[] = body.Results?.map(({ KV }: { KV: Json }) => KV) ?? body;
  return keys.map((key) => formatKey(keyFromJson(key), hasIndexes)).join(' ');
}

type Json = Record<string, never>;

const keyFromJson = (json: Json): Key => ({
  key: String(json.Key),
  value: atob(json.Value ?? ''),
  flags: Number(json.Flags),
  createIndex: Number(json.CreateIndex),
  modifyIndex: Number(json.ModifyIndex),
  lockIndex: Number(json.LockIndex),
  session: json.Session ?? null,
});

type ShownSession = Pick<LockSession, 'key' | 'name' | 'createIndex' | 'lockDelay'> & { behavior: string };

const sessionFromJson = (json: Json): ShownSession => ({
  key: String(json.ID),
  name: String(json.Name),
  behavior: String(json.Behavior),
  createIndex: Number(json.CreateIndex),
  lockDelay: Number(json.LockDelay) / 1e6,
});

const formatSession = ({ key, name, behavior, createIndex, lockDelay }: ShownSession): string =>
  `${key}(${[name, behavior, createIndex, lockDelay]})`;
