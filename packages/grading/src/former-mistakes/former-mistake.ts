/** The type of the tables that say which of today's mistakes replace a released one. */

export interface FormerMistake {
  /** The ids that the mistake has today. */
  now: readonly string[];
  /** Returns whether today's mistake with these values is the former one. Default: always. */
  when?: (values: never) => boolean;
  /** Calculates each released value that today's mistake does not have. */
  values?: Readonly<Record<string, (values: never) => unknown>>;
}

/** By released id. An id that is still in use is listed only to restore its values. */
export type FormerMistakes = Readonly<Record<string, FormerMistake>>;

export const renamed = (...now: string[]): FormerMistake => ({ now });

/** Lists released values that today's mistake still has, although no text reads them. */
export const kept = (...names: string[]): NonNullable<FormerMistake['values']> =>
  Object.fromEntries(names.map((name) => [name, from(name)]));

/** Returns the function that copies a value of today's mistake. */
export const from =
  (name: string) =>
  (values: Readonly<Record<string, unknown>>): unknown =>
    values[name];
