/** The values in the text of a mistake: the names of its strings, and the names of its numbers. */
export type Values<Strings extends string, Numbers extends string = never> = Record<Strings, string> &
  Record<Numbers, number>;
