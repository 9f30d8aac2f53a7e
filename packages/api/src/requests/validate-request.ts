/** Validates the requests of client programs before they reach a handler, and removes unknown fields. */
import type { ClientOperation, DatedRequest, ReadMode, Request, RequestId } from '@weekend/raft';
import { maxKeyBytes, maxSessionNameLength, maxValueBytes } from '../limits.ts';

export type ValidatedRequest = { kind: 'request'; request: Request } | { kind: 'refused'; id: RequestId; why: string };

/**
 * Returns the valid request, or the reason why it is refused. Returns `undefined` if the request id or the operation is
 * missing: without an id, the node cannot send an error to the client.
 */
export function validateRequest(message: unknown): ValidatedRequest | undefined {
  if (!isObject(message) || message.kind !== 'Request') return undefined;
  const id = validateId(message.id);
  if (!id || !isObject(message.ask)) return undefined;
  const why = findError(message.ask);
  if (why !== undefined) return { kind: 'refused', id, why };
  const ask = removeUnknownFields(message.ask as unknown as ClientOperation);
  const request: Request & DatedRequest = { kind: 'Request', id, ask };
  if (isCount(message.since)) request.since = message.since;
  return { kind: 'request', request };
}

function validateId(id: unknown): RequestId | undefined {
  if (!isObject(id) || !isCount(id.seq)) return undefined;
  const { session, seq } = id;
  const isSession = typeof session === 'string' && session.length <= maxSessionNameLength;
  return isSession || session === null ? { session, seq } : undefined;
}

/** Returns the reason why an operation is invalid, or `undefined` if it is valid. */
function findError(ask: Record<string, unknown>): string | undefined {
  switch (ask.kind) {
    case 'put':
      return findKeyError(ask.key) ?? findValueError(ask.value) ?? findNumberError(ask, 'flags');
    case 'delete':
      return findKeyError(ask.key) ?? findNumberError(ask);
    case 'get':
      return findKeyError(ask.key) ?? findModeError(ask.mode);
    case 'list':
      return findNameError(ask.prefix) ?? findModeError(ask.mode);
    case 'delete-tree':
      return findNameError(ask.prefix);
    default:
      return `there is no "${nameOf(ask.kind)}"`;
  }
}

const findKeyError = (key: unknown) => (key === '' ? 'Missing key name' : findNameError(key));

function findNameError(name: unknown): string | undefined {
  if (typeof name !== 'string') return 'its key is not text';
  if (name.length <= maxKeyBytes / 3) return undefined;
  const bytes = Buffer.byteLength(name);
  return bytes > maxKeyBytes ? `its key has ${bytes} bytes. Expected: at most ${maxKeyBytes}` : undefined;
}

function findValueError(value: unknown): string | undefined {
  if (typeof value !== 'string' || !isBytes.test(value)) return 'its value is not text of one byte a character';
  if (value.length <= maxValueBytes) return undefined;
  return `its value has ${value.length} bytes. Expected: at most ${maxValueBytes}`;
}

const isBytes = /^[\0-\xff]*$/;

function findNumberError(ask: Record<string, unknown>, ...expected: string[]): string | undefined {
  const names = ask.cas === undefined ? expected : [...expected, 'cas'];
  const invalidName = names.find((name) => !isCount(ask[name]));
  return invalidName && `its ${invalidName} is not a whole number from 0 to ${Number.MAX_SAFE_INTEGER}`;
}

function findModeError(mode: unknown): string | undefined {
  const modes: unknown[] = ['default', 'consistent', 'stale'] satisfies ReadMode[];
  return modes.includes(mode) ? undefined : `there is no mode "${nameOf(mode)}"`;
}

function removeUnknownFields(ask: ClientOperation): ClientOperation {
  switch (ask.kind) {
    case 'put': {
      const { kind, key, value, flags, cas } = ask;
      return cas === undefined ? { kind, key, value, flags } : { kind, key, value, flags, cas };
    }
    case 'delete':
      return ask.cas === undefined ? { kind: ask.kind, key: ask.key } : { kind: ask.kind, key: ask.key, cas: ask.cas };
    case 'delete-tree':
      return { kind: ask.kind, prefix: ask.prefix };
    case 'get':
      return { kind: ask.kind, key: ask.key, mode: ask.mode };
    case 'list':
      return { kind: ask.kind, prefix: ask.prefix, mode: ask.mode };
    default:
      return ask satisfies never;
  }
}

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

/** Returns a value as text. `String` would throw for an object with a field `toString`. */
const nameOf = (value: unknown): string => (isObject(value) ? 'object' : String(value));

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;
