/** Encodes the primitive values of async stages, also those that JSON does not have. */
import { MessageTooLarge, type TransferredValue } from './remote-references.ts';

/** The caller encodes strings, because it must count their bytes. */
export function encodePrimitive(value: unknown): TransferredValue {
  switch (typeof value) {
    case 'boolean':
      return value;
    case 'number':
      if (Object.is(value, -0)) return ['number', '-0'];
      return Number.isFinite(value) ? value : ['number', String(value)];
    case 'bigint':
      return ['bigint', `${value}`];
    case 'symbol':
      return ['symbol', value.description ?? ''];
    case 'undefined':
      return ['nothing'];
    default:
      throw new MessageTooLarge('your code uses a value of an unknown type');
  }
}

type Decode = (text: unknown) => unknown;

export const primitiveDecoders: ReadonlyMap<unknown, Decode> = new Map<unknown, Decode>([
  ['nothing', () => undefined],
  ['number', Number],
  ['bigint', (text) => BigInt(/^-?\d{1,1000}$/.test(`${text}`) ? `${text}` : 0)],
  ['symbol', (text) => Symbol(`${text}`)],
]);
