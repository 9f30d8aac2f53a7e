/** Parses the body of `/v1/txn`: a list of `{ "KV": { "Verb": …, "Key": … } }`. */
import type { KeyOperation, KeyVerb, OperationError } from '@weekend/raft';
import { badRequest, HttpError } from '../http-error.ts';
import { maxKeyBytes, maxOperations, maxValueBytes } from '../limits.ts';
import { parseFlags } from './flags.ts';
import { type Fields, readFields, readText } from './read-json.ts';

const verbs: Record<KeyVerb, 'key' | 'prefix'> = {
  set: 'key',
  cas: 'key',
  lock: 'key',
  unlock: 'key',
  get: 'key',
  'get-or-empty': 'key',
  'get-tree': 'prefix',
  'check-index': 'key',
  'check-session': 'key',
  'check-not-exists': 'key',
  delete: 'key',
  'delete-tree': 'prefix',
  'delete-cas': 'key',
};

/** Throws if the body is malformed. Like Consul, reports an unknown verb or a missing key as the error of one operation. */
export function parseOperations(body: unknown): { operations: KeyOperation[]; errors: OperationError[] } {
  if (!Array.isArray(body)) throw badRequest('Cannot read the transaction. Expected: a list of operations.');
  if (body.length > maxOperations)
    throw new HttpError(413, `Transaction contains too many operations (${body.length} > ${maxOperations})`);
  const operations: KeyOperation[] = [];
  const errors: OperationError[] = [];
  for (const [operation, given] of body.entries()) {
    const { verb, ...fields } = parseOperation(given, `operation ${operation}`);
    if (!isVerb(verb)) {
      errors.push({ operation, reason: 'invalid', what: `unknown KV verb ${JSON.stringify(verb)}` });
      continue;
    }
    if (fields.key === '' && verbs[verb] === 'key')
      errors.push({ operation, reason: 'invalid', what: 'Must provide key' });
    operations.push({ verb, ...fields });
  }
  return { operations, errors };
}

function parseOperation(operation: unknown, label: string): Omit<KeyOperation, 'verb'> & { verb: string } {
  const { kv } = readFields(operation, label);
  if (kv === undefined)
    throw badRequest(`Cannot run ${label}. Expected: an object "KV"; other kinds are not supported.`);
  const fields = readFields(kv, `"KV" of ${label}`);
  const verb = readText(fields, 'Verb');
  const key = readText(fields, 'Key');
  if (Buffer.byteLength(key) > maxKeyBytes) throw badRequest(`The key of ${label} has more than ${maxKeyBytes} bytes`);
  return {
    verb,
    key,
    value: readValue(readText(fields, 'Value'), label),
    flags: readNumber(fields, 'Flags', label),
    index: Math.min(Number(readNumber(fields, 'Index', label)), Number.MAX_SAFE_INTEGER),
    session: readText(fields, 'Session'),
  };
}

const isVerb = (text: string): text is KeyVerb => Object.hasOwn(verbs, text);

function readValue(text: string, label: string): string {
  const value = Buffer.from(text, 'base64');
  if (value.toString('base64').replace(/=+$/, '') !== text.replace(/[\r\n]/g, '').replace(/=+$/, ''))
    throw badRequest(`The value of ${label} is not base64`);
  if (value.length > maxValueBytes)
    throw new HttpError(413, `The value of ${label} is too large (${value.length} > ${maxValueBytes} bytes)`);
  return value.toString('latin1');
}

function readNumber(fields: Fields, name: string, label: string): number {
  const value = fields[name.toLowerCase()] ?? 0;
  const number = typeof value === 'object' ? undefined : parseFlags(String(value));
  if (number !== undefined) return number;
  throw badRequest(`Invalid ${name} in ${label}. Expected: a whole number from 0 to 2^64 - 1.`);
}
