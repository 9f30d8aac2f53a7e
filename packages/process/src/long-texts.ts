/**
 * Takes long texts, such as large values, out of plain data. Escaping and parsing them as JSON takes much longer than copying them, and
 * doubles the size of binary data. The paths of the texts are kept beside the data, so no data can be mistaken for a reference.
 */

/** A shorter text costs less in JSON than in a file that needs another sync. */
export const minLongText = 16 * 1024;

/** The field names and list positions that lead to a text. */
export type Path = readonly (string | number)[];

export interface LongText {
  path: Path;
  /** Has one byte per character (Latin-1), like each value of the store. */
  text: string;
}

type Container = Record<string | number, unknown>;

/** Returns the data with null in place of each long text, and these texts in their order. Does not change `data`. */
export function detachTexts<T>(data: T): [rest: T, texts: LongText[]] {
  const texts: LongText[] = [];
  return [detach(data, [], texts) as T, texts];
}

function detach(data: unknown, path: Path, texts: LongText[]): unknown {
  if (!hasLongText(data)) return data;
  if (Array.isArray(data)) return data.map((item, i) => detach(item, [...path, i], texts));
  if (typeof data !== 'string')
    return Object.fromEntries(
      Object.entries(data as Container).map(([name, field]) => [name, detach(field, [...path, name], texts)]),
    );
  if (/[^\0-\xff]/.test(data)) return data;
  texts.push({ path, text: data });
  return null;
}

function hasLongText(data: unknown): boolean {
  if (typeof data !== 'object') return typeof data === 'string' && data.length >= minLongText;
  if (Array.isArray(data)) return data.some(hasLongText);
  for (const name in data) if (hasLongText((data as Container)[name])) return true;
  return false;
}

/** Puts a text back into `data`. Throws if its path does not lead to a null. */
export function attachText(data: unknown, { path, text }: LongText): void {
  const parent = path.slice(0, -1).reduce(ownField, data);
  const name = path.at(-1) ?? '';
  if (ownField(parent, name) !== null) throw new Error(`the large value at ${path.join('.')} does not fit the data`);
  (parent as Container)[name] = text;
}

const ownField = (data: unknown, name: string | number): unknown =>
  typeof data === 'object' && data !== null && Object.hasOwn(data, name) ? (data as Container)[name] : undefined;
