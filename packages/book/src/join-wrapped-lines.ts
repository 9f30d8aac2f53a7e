/**
 * Removes the spaces that browsers show for line breaks in Japanese text. Beside Latin words and numbers, the space remains, as in
 * the rest of our Japanese texts.
 */
import type { MarkdownIt, Token } from 'markdown-it';

/** Changes a Markdown renderer so that it joins the lines of a paragraph. */
export function joinWrappedLines(markdown: MarkdownIt): void {
  markdown.core.ruler.push('joined-lines', ({ tokens }) => {
    for (const { children } of tokens) if (children) join(children);
  });
}

function join(tokens: Token[]): void {
  for (const [at, token] of tokens.entries()) {
    if (token.type !== 'softbreak') continue;
    const before = [...textOf(tokens.slice(0, at))].at(-1);
    const [after] = textOf(tokens.slice(at + 1));
    if (before === undefined || after === undefined || separatorBetween(before, after) !== '') continue;
    token.type = 'text';
    token.content = '';
  }
}

/** Returns the visible text of the tokens. */
const textOf = (tokens: readonly Token[]): string => tokens.map(({ content }) => content).join('');

/** Returns the separator between two joined lines, whose last and first characters are given. */
function separatorBetween(before: string, after: string): '' | '\n' {
  const isInside = japanese.test(before) && japanese.test(after);
  return isInside || punctuation.test(before) || punctuation.test(after) ? '' : '\n';
}

/** Full-width punctuation, which needs no space beside it. */
const punctuation = /[\u3000-\u303f\uff01-\uff0f\uff1a-\uff20\uff3b-\uff40\uff5b-\uff65]/u;

const japanese = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}ー々\u3000-\u303f\uff00-\uffef]/u;
