/** Names a character that looks like one of JavaScript, but comes from an input method or from a word processor. */
import { problemText } from '../isolation/problem-text.ts';

/** The characters that Unicode's normalization does not turn into the key that the student meant. */
const lookAlikes: Readonly<Record<string, string>> = {
  '‘': "'",
  '’': "'",
  '´': "'",
  '′': "'",
  '“': '"',
  '”': '"',
  '、': ',',
  '。': '.',
  '「': '[',
  '」': ']',
  '・': '/',
  ー: '-',
  '−': '-',
  '–': '-',
  '—': '-',
  '―': '-',
  '‐': '-',
  '×': '*',
  '≤': '<=',
  '≥': '>=',
  '≦': '<=',
  '≧': '>=',
  '⇒': '=>',
  '÷': '/',
  '≠': '!==',
};

/** Returns what the student meant by a character. A character without such a meaning stays outside ASCII. */
export const toAscii = (character: string): string => lookAlikes[character] ?? character.normalize('NFKC');

/** Returns an encoded text if the first word or sign of `text` has such a character. */
export function explainCharacter(text: string): string | undefined {
  const found = /^\w*(\P{ASCII})/u.exec(text)?.[1];
  if (found === undefined) return undefined;
  const code = `U+${found.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}`;
  if (/\p{Cf}/u.test(found)) return problemText('compile-invisible', { code });
  const meant = toAscii(found);
  return /^[!-~]+$/.test(meant) ? problemText('compile-character', { found, code, meant }) : undefined;
}

/** Adds advice to the explanation of a syntax error if `source` has U+FFFD, which replaces each byte that is not valid UTF-8. */
export const withEncodingAdvice = (explanation: string, source: string): string =>
  source.includes('\ufffd') ? `${explanation} ${problemText('compile-encoding')}` : explanation;
