/** Pairs of names that a wrong comparison confuses. Neither name of a pair begins with the other. */

const long = 'client-0123456789-abcdefghijklmnopqrstuvwxyz-'.repeat(3);

export const similarNames: readonly (readonly [string, string])[] = [
  ['x', 'X'],
  ['x', ' x'],
  ['1', '01'],
  // The same letter, as one character and as two.
  ['ä', 'a\u0308'],
  ['a/b', 'a_b'],
  ['constructor', '__proto__'],
  [`${long}1`, `${long}2`],
  [`1${long}`, `2${long}`],
];
