/** Splits a student's TypeScript into tokens. It accepts half-written code, and is small enough for a browser. */
import jsTokens, { type Token as JsToken } from 'js-tokens';

export interface Token {
  type: JsToken['type'];
  value: string;
  /** The line on which the token begins, from 1. */
  line: number;
}

/** Returns the tokens without spaces and comments. */
export const readCode = (text: string): Token[] =>
  tokenize(text).filter(({ type }) => !/Comment|WhiteSpace|LineTerminator/.test(type));

/** Replaces comments by spaces, so that the code keeps its lines and columns. */
export const withoutComments = (text: string): string =>
  tokenize(text)
    .map(({ type, value }) => (type.endsWith('Comment') ? value.replaceAll(/./g, ' ') : value))
    .join('');

/** Returns tokens whose values add up to the text. The library reads a corrected copy of the same length. */
function tokenize(text: string): Token[] {
  // In JavaScript, a slash after `!` begins a regular expression. In TypeScript, `sizes[0]! / 2` is a division.
  let copy = text.replaceAll(/(?<=[\w)\]])!(?=\s*\/)/g, ' ');
  let tokens = [...jsTokens(copy)];

  // An unclosed comment would hide the code below it.
  if (isUnclosed(tokens.at(-1), 'Comment')) {
    const start = copy.length - (tokens.at(-1)?.value.length ?? 0);
    copy = copy.slice(0, start) + copy.slice(start).replaceAll('/*', '/+');
    tokens = [...jsTokens(copy)];
  }
  // So would an unclosed template, and any backtick may be the cause. A string ends with its line.
  if (isUnclosed(tokens.at(-1), 'Template')) tokens = [...jsTokens(copy.replaceAll('`', '"'))];

  let end = 0;
  let nextLine = 1;
  return tokens.map(({ type, value }) => {
    const token = { type, value: text.slice(end, end + value.length), line: nextLine };
    end += value.length;
    if (value.includes('\n')) nextLine += value.split('\n').length - 1;
    return token;
  });
}

const isUnclosed = (token: JsToken | undefined, kind: 'Comment' | 'Template'): boolean =>
  token !== undefined && 'closed' in token && !token.closed && token.type.includes(kind);
