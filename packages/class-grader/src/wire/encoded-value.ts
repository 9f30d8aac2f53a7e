/** How a value is written in the messages between judge and sandbox. */

/**
 * An encoded value: primitives as they are, `[]` for undefined, `[id]` for an object, and a text such as `['NaN']` for a number
 * that JSON does not have. Functions and symbols stay in the sandbox, and the judge gets a placeholder of the same type.
 */
export type EncodedValue =
  | string
  | number
  | boolean
  | null
  | readonly []
  | readonly [id: number]
  | readonly [number: string]
  | readonly [kind: 'bigint', digits: string]
  | readonly [kind: 'function' | 'symbol', handle: number]
  /** A missing item of a list. */
  | readonly ['hole'];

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
  /** An object without a class that has getters, or a symbol as a key. Some checks of the suites accept it. */
  | readonly [
      id: number,
      kind: 'special',
      fields: readonly EncodedValue[],
      getters: readonly string[],
      hasSymbol: boolean,
    ]
  | readonly [id: number, kind: 'date', fields: readonly EncodedValue[], time: EncodedValue]
  /** An object that is not plain data. `inherited` has the values of the getters of its class. */
  | readonly [id: number, kind: 'instance', fields: readonly EncodedValue[], inherited: readonly EncodedValue[]]
  | readonly [id: number, kind: 'freeze']
  /** Keeps the first `from` items of the list and replaces the rest by `items`. */
  | readonly [id: number, kind: 'tail', from: number, items: readonly EncodedValue[]]
  | readonly [id: number, kind: 'fields', fields: readonly EncodedValue[], gone: readonly string[]];

/** The other side sent something that the protocol does not allow. */
export class ProtocolViolation extends Error {
  override name = 'Illegal';
}
