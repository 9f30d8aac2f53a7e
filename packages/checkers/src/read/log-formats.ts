/** Parses the operations on registers and key-value stores that a log of events contains. */
import type { LogFormat } from '../event.ts';
import type { KvInput, KvOutput } from '../models/kv.ts';
import type { RegisterInput, RegisterOutput, Value } from '../models/register.ts';
import { texts } from '../texts/texts.ts';

/** Parses the operations `read`, `write 3` and `cas [3 4]`. Each has a key if there are several registers. */
export const registerLogFormat: LogFormat<RegisterInput, RegisterOutput> = {
  get expected(): string {
    return texts.registerOperations;
  },
  input({ f, key, value }) {
    const register = key === undefined ? {} : { key };
    if (f === 'read') return { kind: 'read', ...register };
    if (f === 'write' && isValue(value)) return { kind: 'write', value, ...register };
    if (f !== 'cas' || !Array.isArray(value)) return undefined;
    const [from, to] = value as unknown[];
    return isValue(from) && isValue(to) ? { kind: 'cas', from, to, ...register } : undefined;
  },
  output(input, { value }) {
    if (input.kind === 'read') return isValue(value) ? value : undefined;
    return input.kind === 'cas' ? value !== false : null;
  },
};

/**
 * Parses the operations `get`, `put "v"`, `append "v"`, `cas ["v" "w"]` and `delete`. Each has a key. Converts numbers
 * and booleans to text.
 */
export const kvLogFormat: LogFormat<KvInput, KvOutput> = {
  get expected(): string {
    return texts.kvOperations;
  },
  input({ f, key, value }) {
    if (key === undefined) return undefined;
    if (f === 'get' || f === 'delete') return { kind: f, key };
    const text = toText(value);
    if ((f === 'put' || f === 'append') && typeof text === 'string') return { kind: f, key, value: text };
    if (f !== 'cas' || !Array.isArray(value)) return undefined;
    const [from, to] = (value as unknown[]).map(toText);
    return from !== undefined && typeof to === 'string' ? { kind: 'cas', key, from, to } : undefined;
  },
  output(input, { value }) {
    if (input.kind === 'get') return toText(value);
    return input.kind === 'cas' ? value !== false : null;
  },
};

function isValue(value: unknown): value is Value {
  return value === null || (typeof value !== 'object' && !Number.isNaN(value));
}

function toText(value: unknown): string | null | undefined {
  return value === null ? null : isValue(value) ? String(value) : undefined;
}
