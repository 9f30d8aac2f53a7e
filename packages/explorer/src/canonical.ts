/**
 * Converts plain data to a text that does not depend on the order of keys, and back. Also copies data with its keys in reverse
 * order.
 */
import { checkPlain, nonPlainError } from '@weekend/protocol/contract-violation';

type Fields = Record<string, unknown>;

/** The maximum nesting depth, more than any protocol needs. A value with a higher depth probably contains itself. */
const maxDepth = 100;

/** Returns the same text for equal data. `what` names the value in the error if it is not plain data. */
export function canonical(value: unknown, label: string): string {
  const text = textOf(value, 0);
  if (text !== undefined) return text;
  checkPlain(value, label);
  throw nonPlainError(label, 'is nested too deeply');
}

/** Returns the canonical text of a value, or undefined if the value is not plain data. */
function textOf(value: unknown, depth: number): string | undefined {
  switch (typeof value) {
    case 'string':
      return quote(value);
    case 'number':
      return Number.isFinite(value) ? `${value}` : undefined;
    case 'boolean':
      return value ? 'true' : 'false';
    case 'object':
      break;
    default:
      return undefined;
  }
  if (value === null) return 'null';
  if (depth > maxDepth) return undefined;
  return Array.isArray(value) ? textOfList(value, depth + 1) : textOfFields(value as Fields, depth + 1);
}

/** The same names and addresses occur in every state, so their JSON is cached. */
const quoted = new Map<string, string>();
const maxQuoted = 1000;

function quote(text: string): string {
  const known = quoted.get(text);
  if (known !== undefined) return known;
  const json = JSON.stringify(text);
  if (quoted.size < maxQuoted) quoted.set(text, json);
  return json;
}

function textOfList(list: readonly unknown[], depth: number): string | undefined {
  let text = '[';
  for (let i = 0; i < list.length; i++) {
    const item = textOf(list[i], depth);
    if (item === undefined) return undefined;
    text += i === 0 ? item : `,${item}`;
  }
  return `${text}]`;
}

/** A field that is undefined counts as missing. */
function textOfFields(fields: Fields, depth: number): string | undefined {
  const prototype = Object.getPrototypeOf(fields);
  if (prototype !== Object.prototype && prototype !== null) return undefined;
  if (Object.getOwnPropertySymbols(fields).length > 0) return undefined;
  let text = '{';
  for (const key of Object.keys(fields).sort()) {
    const value = fields[key];
    if (value === undefined) continue;
    const field = textOf(value, depth);
    if (field === undefined) return undefined;
    text += `${text.length === 1 ? '' : ','}${quote(key)}:${field}`;
  }
  return `${text}}`;
}

/** Returns a copy with the keys of all objects in reverse order. Arrays keep their order. */
export function reverseKeys<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(reverseKeys) as T;
  const fields: Fields = {};
  for (const key of Object.keys(value).reverse()) fields[key] = reverseKeys((value as Fields)[key]);
  return fields as T;
}

/** Parses a canonical text and freezes the result. */
export const parseCanonical = <T>(text: string): T => freeze(JSON.parse(text)) as T;

function freeze(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  for (const part of Object.values(value)) freeze(part);
  return Object.freeze(value);
}
