/** Finds the syntax of other languages in the text of a file, outside its strings and comments. */
import { expand, foreignSyntax } from './foreign-syntax.ts';
import type { Habit } from './rule.ts';

const syntaxRules = foreignSyntax.map(([name, pattern, replacement]) => [name, expand(pattern), replacement] as const);

interface Line {
  /** The offset of `code` in the source. */
  start: number;
  /** The masked text, without the indentation. */
  code: string;
}

/** The time of some patterns grows with the cube of a line's length. */
const maxLineLength = 240;

/** Returns the habit that causes a syntax error in line `errorLine`. The compiler can notice it one line late. */
export function findForeignSyntax(source: string, errorLine: number): Habit | undefined {
  const lines = splitLines(source).slice(0, errorLine);
  return [...lines.slice(-2).flatMap(rewriteLine), ...lines.flatMap(rewriteDivision)][0];
}

/** Finds `nodes // 2`. The file often parses, because the rest of the line is a comment. */
export const findCommentDivisions = (source: string): Habit[] =>
  /[\w)\]] ?\/\//.test(source) ? splitLines(source).flatMap(rewriteDivision) : [];

function rewriteLine(line: Line): Habit[] {
  if (rewriteDivision(line).length > 0) return [];
  const before = line.code.replace(/\s*\/\/.*/, '');
  const names: string[] = [];
  let code = before;
  for (const [name, pattern, replacement] of syntaxRules) {
    const next = code.replace(pattern, replacement as string);
    if (next !== code) names.push(name);
    code = next;
  }
  const [found] = names;
  if (found === undefined) return [];
  const opensBlock = before.endsWith(':') && code.endsWith('{');
  const id = opensBlock ? 'habit-colon' : found === 'if …' ? 'habit-parentheses' : 'habit-syntax';
  return [{ id, found, start: line.start, end: line.start + before.length, instead: unmask(code) }];
}

function rewriteDivision({ start, code }: Line): Habit[] {
  const [, before = '', comment = ''] = /^([^/]*[\w)\]] ?)\/\/(.*)/.exec(code) ?? [];
  // A real comment continues with words, or stands after a call or a number.
  const divisor = /^ ?(2(?=$| ?[-+*] ?\d+\b(?! \w)| ?[);\]:]| [<>=&|?{]|,$)|[\w.]+(?=[)\]]*;$))/.exec(unmask(comment));
  const dividend = divisor && /[=<>[:]|return /.test(before) && expand(/(?![\d[])(OPERAND) ?$/).exec(before);
  if (!dividend || isNumberedComment(before, unmask(comment))) return [];
  const instead = `Math.floor(${unmask(dividend[1] ?? '')} / ${divisor[1]})`;
  return [
    { id: 'habit-comment', start: start + dividend.index, end: start + before.length + 2 + divisor[0].length, instead },
  ];
}

/** Recognizes `// 2) save the term` after a complete statement. */
const isNumberedComment = (before: string, comment: string): boolean =>
  /^ ?2[):] ?\p{L}/u.test(comment) && expand(/^(?!(?:else )?if\b|elif\b|while\b)CODE$/).test(before);

function splitLines(source: string): Line[] {
  return [...mask(source).matchAll(/([ \t]*)([^\r\n]*)(?:\r\n?|\n|$)/g)].map(
    ({ index, 1: indent = '', 2: code = '' }) => ({
      start: index + indent.length,
      code: code.length > maxLineLength ? '' : code.trimEnd(),
    }),
  );
}

/** The groups are the delimiters that stay visible. A text without an end also matches, so that the search stays linear. */
const texts =
  /(\/\/|(?<!\S)#(?!\w+ ?[=;:(])).*|\/\*[\s\S]*?(?:\*\/|$)|(['"])(?:\\.|(?!\2).)*(\2)?|`(?:\\[\s\S]|[^`])*`?|(?<=[(=,] ?)\/(?:\\.|[^/\n])+\/?/g;

/** The first of Unicode's private characters. */
const maskOffset = 0xe000;

/** Moves the characters of strings, comments and regular expressions to a range in which no rule finds a word. */
const mask = (source: string): string =>
  source.replaceAll(texts, (text, comment = '', quote = '', close = '') => {
    const inner = text.slice((comment + quote).length, text.length - close.length);
    return comment + quote + inner.replaceAll(/[ -~]/g, (each) => shift(each, maskOffset)) + close;
  });

const unmask = (code: string): string => code.replaceAll(/[\ue020-\ue07e]/g, (each) => shift(each, -maskOffset));

const shift = (character: string, offset: number): string => String.fromCharCode(character.charCodeAt(0) + offset);
