/**
 * Replaces each character that cannot be seen by itself with an escape such as `\u{308}`. These are the characters that control
 * a terminal or the direction of a text, unusual spaces, and combining marks, with which two different keys can look the same.
 */
export const escapeInvisible = (text: string): string =>
  text.replace(/[\p{C}\p{M}\p{Zl}\p{Zp}]|[^\S ]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
