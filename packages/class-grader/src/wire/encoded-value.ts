/** How a value is written in the messages between judge and sandbox. */

/**
 * An encoded value: primitives as they are, `[]` for undefined, `[id]` for an object, and a text such as `['NaN']` for a number
 * that JSON does not have. Functions, symbols and big integers are `opaque`: they stay in the sandbox.
 */
export type EncodedValue =
  | string
  | number
  | boolean
  | null
  | readonly []
  | readonly [id: number]
  | readonly [number: string]
  | readonly [kind: 'opaque', handle: number];

export function encodeNumber(value: number): EncodedValue {
  if (Object.is(value, -0)) return ['-0'];
  return Number.isFinite(value) ? value : [String(value)];
}

/**
 * A new or changed object. Nested objects come before the objects that contain them. The fields of an object are a flat array of
 * keys and values.
 */
export type ObjectChange =
  | readonly [id: number, kind: 'list', items: readonly EncodedValue[]]
  | readonly [id: number, kind: 'object', fields: readonly EncodedValue[]]
  /** An object that is not plain data. `inherited` has the values of the getters of its class. */
  | readonly [id: number, kind: 'instance', fields: readonly EncodedValue[], inherited: readonly EncodedValue[]]
  /** Keeps the first `from` items of the list and replaces the rest by `items`. */
  | readonly [id: number, kind: 'tail', from: number, items: readonly EncodedValue[]]
  | readonly [id: number, kind: 'fields', fields: readonly EncodedValue[], gone: readonly string[]];

/** The other side sent something that the protocol does not allow. */
export class ProtocolViolation extends Error {
  override name = 'Illegal';
}
