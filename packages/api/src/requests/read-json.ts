/** Parses JSON like Consul: field names in any letter case, and flags with all their digits. */

import { badRequest } from '../http-error.ts';
import { parseFlags } from './flags.ts';

/** The fields of an object, with names in lower case. */
export type Fields = Record<string, unknown>;

export function parseJsonBody(body: Buffer): unknown {
  try {
    const text = body.toString();
    // A reviver makes parsing several times slower, and only a number with 16 digits needs it.
    return JSON.parse(text, /\d{16}/.test(text) ? (withAllDigits as Parameters<typeof JSON.parse>[1]) : undefined);
  } catch (error) {
    throw badRequest(`Cannot read the body as JSON: ${(error as Error).message}`);
  }
}

/** Keeps numbers above 2^53 - 1 as text. See flags.ts. */
const withAllDigits = (_name: string, value: unknown, { source }: { source?: string }): unknown =>
  typeof value === 'number' && !Number.isSafeInteger(value) ? (parseFlags(source ?? '') ?? value) : value;

export function readFields(value: unknown, label: string): Fields {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw badRequest(`Cannot read ${label}. Expected: a JSON object.`);
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name.toLowerCase(), field]));
}

/** Returns '' for a missing field or null. */
export function readText(fields: Fields, name: string): string {
  const value = fields[name.toLowerCase()] ?? '';
  if (typeof value === 'string') return value;
  throw badRequest(`Invalid ${name}. Expected: text.`);
}
