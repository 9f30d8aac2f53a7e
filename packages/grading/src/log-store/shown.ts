/** Formats values for messages and traces, each in one short line. */

const maxLength = 90;
const endLength = 22;

/** Returns plain data as it would be written in code. */
export const shown = (value: unknown): string => clipped(literal(value));

function literal(value: unknown): string {
  if (typeof value === 'string') return quoted(value);
  if (typeof value === 'function') return '[Function]';
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`;
  const fields = Object.entries(value).map(
    ([name, field]) => `${isName(name) ? name : quoted(name)}: ${literal(field)}`,
  );
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}

export const isName = (text: string): boolean => /^[a-z_]\w*$/i.test(text);

const quoted = (text: string): string => `'${JSON.stringify(text).slice(1, -1).replace(invisible, escaped)}'`;

/** The invisible characters that JSON does not escape. */
const invisible = /[\p{C}\p{Zl}\p{Zp}]/gu;

const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Returns a value of the store. A control character becomes its symbol in Unicode, such as ␀ for `\0`. */
export const asText = (text: string): string =>
  clipped(text).replace(/[^ -\uffff]/g, (control) => String.fromCharCode(0x2400 + control.charCodeAt(0))) || '""';

const clipped = (text: string): string =>
  text.length <= maxLength ? text : `${text.slice(0, maxLength - endLength - 3)} … ${text.slice(-endLength)}`;
