/** Formats values for messages and traces, each in one short line. */

import { shown as literal } from '../01-concurrency/lists.ts';

const maxLength = 90;
const endLength = 22;

/** Returns plain data as it would be written in code. */
export const shown = (value: unknown): string => clipped(literal(value, 6));

/** Returns a value of the store. A control character becomes its symbol in Unicode, such as ␀ for `\0`. */
export const asText = (text: string): string =>
  clipped(text).replace(/[^ -\uffff]/g, (control) => String.fromCharCode(0x2400 + control.charCodeAt(0))) || '""';

const clipped = (text: string): string =>
  text.length <= maxLength ? text : `${text.slice(0, maxLength - endLength - 3)} … ${text.slice(-endLength)}`;
