/**
 * Finds the place that probably caused a file's syntax errors. After one missing or extra bracket, the compiler reports dozens of
 * errors, and often none at the bracket. Uses no API of Node.js.
 */
import { getLineInfo, tokenizer } from 'acorn';
import { problemText } from '../isolation/problem-text.ts';
import { explainCharacter, toAscii } from './wrong-character.ts';

export interface SyntaxCause {
  /** The offset in the source. */
  start: number;
  line: number;
  column: number;
  /** An encoded text. */
  explanation: string;
}

interface Bracket {
  sign: string;
  start: number;
  line: number;
  /** The indentation of its line. */
  indent: number;
  /** Whether only closing brackets are before it in its line. */
  beginsLine: boolean;
}

/** If two kinds are missing, the earlier one here is reported: it is usually nearer to the compiler's first error. */
const closerOf: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };

/** The time of the search grows with the square of this number. */
const maxBrackets = 3000;

/** `firstLine`: the line of the compiler's first error. Returns undefined if that error is the better place. */
export function findSyntaxCause(source: string, firstLine: number): SyntaxCause | undefined {
  const found = findUnmatched(source, firstLine);
  if (!found) return undefined;
  const { line, column } = getLineInfo(source, found.start);
  return line <= firstLine ? { ...found, line, column: column + 1 } : undefined;
}

/** Finds U+200B outside strings, comments and types. The compiler takes it for a space, but Node.js rejects it. */
export function findZeroWidthSpace(source: string, strip: (source: string) => string): SyntaxCause | undefined {
  if (!source.includes('\u200b')) return undefined;
  let code = source;
  try {
    code = strip(source);
  } catch {
    // A space inside a name is a syntax error, so the types cannot be removed.
  }
  try {
    Array.from(tokenizer(code, { ecmaVersion: 'latest' }));
    return undefined;
  } catch (error) {
    const { pos: start } = error as SyntaxError & { pos: number };
    if (code[start] !== '\u200b') return undefined;
    const { line, column } = getLineInfo(code, start);
    return { start, line, column: column + 1, explanation: problemText('compile-invisible', { code: 'U+200B' }) };
  }
}

function findUnmatched(source: string, firstLine: number): Pick<SyntaxCause, 'start' | 'explanation'> | undefined {
  try {
    const brackets = bracketsOf(source);
    return findUnmatchedBracket(brackets) ?? findHelperInObject(source, brackets, firstLine);
  } catch (error) {
    const { message, pos: start } = error as SyntaxError & { pos: number };
    if (message.startsWith('Unterminated string')) return findStringEnd(source, start);
    return message.startsWith('Unterminated comment')
      ? { start, explanation: problemText('compile-open-comment') }
      : undefined;
  }
}

/** Explains the open string at `start`. A wrong quote can be earlier in its line, because the next string's quote closes that string. */
function findStringEnd(source: string, start: number): Pick<SyntaxCause, 'start' | 'explanation'> {
  const quote = source.charAt(start);
  const lineStart = source.lastIndexOf('\n', start) + 1;
  const [line = ''] = source.slice(lineStart).split('\n', 1);
  // Before a word, the character is an apostrophe or a part of the text.
  const ends = [...line.matchAll(/\P{ASCII}(?!\s*[\p{L}\d])/gu)];
  const wrong = ends.find(({ 0: found, index }) => toAscii(found) === quote && index > line.indexOf(quote));
  const explanation = wrong && explainCharacter(wrong[0]);
  return wrong && explanation
    ? { start: lineStart + wrong.index, explanation }
    : { start, explanation: problemText('compile-open-string', { quote }) };
}

/** Returns the declaration in `line` if it stands between the functions of the exported object. */
function findHelperInObject(
  source: string,
  brackets: readonly Bracket[],
  line: number,
): Pick<SyntaxCause, 'start' | 'explanation'> | undefined {
  const open: Bracket[] = [];
  for (const bracket of brackets.filter((each) => each.line < line))
    if (bracket.sign in closerOf) open.push(bracket);
    else open.pop();
  const lines = source.split('\n');
  const object = open.length === 1 && /^export const (\w+)/.exec(lines[(open[0]?.line ?? 0) - 1] ?? '')?.[1];
  const [, indent = '', name] =
    /^(\s*)(?:export )?(?:async )?(?:function|const|let) (\w+)/.exec(lines[line - 1] ?? '') ?? [];
  if (!object || !name) return undefined;
  const start = lines.slice(0, line - 1).join('\n').length + 1 + indent.length;
  return { start, explanation: problemText('compile-helper-inside', { name, object }) };
}

/** Throws if a string or a comment does not end. */
function bracketsOf(source: string): Bracket[] {
  return [...tokenizer(source, { ecmaVersion: 'latest', locations: true })].flatMap(({ type, start, loc }) => {
    const sign = type.label.replace('${', '{');
    if (!loc || !/^[[\](){}]$/.test(sign)) return [];
    const before = source.slice(start - loc.start.column, start).replaceAll('\t', '  ');
    const indent = before.length - before.trimStart().length;
    return [{ sign, start, line: loc.start.line, indent, beginsLine: /^[\s)\]}]*$/.test(before) }];
  });
}

/** Returns the bracket without which the others fit together best. */
function findUnmatchedBracket(brackets: readonly Bracket[]): Pick<SyntaxCause, 'start' | 'explanation'> | undefined {
  if (brackets.length > maxBrackets) return undefined;
  const ofSign = (sign: string): Bracket[] => brackets.filter((each) => each.sign === sign);
  // If two places fit equally well, the earlier opening bracket or the later closing bracket is the more likely one.
  const [best] = Object.entries(closerOf)
    .flatMap(([open, close]) => {
      const [opening, closing] = [ofSign(open), ofSign(close)];
      if (opening.length === closing.length) return [];
      const isOpen = opening.length > closing.length;
      const explanation = problemText(isOpen ? 'compile-open-bracket' : 'compile-extra-bracket', { open, close });
      return (isOpen ? opening : closing.toReversed()).map((bracket) => ({
        start: bracket.start,
        explanation,
        cost: misfitOf(brackets.filter((each) => each !== bracket)),
      }));
    })
    .sort((a, b) => a.cost - b.cost);
  return best && { start: best.start, explanation: best.explanation };
}

/** Counts the pairs whose indentation disagrees. A pair of different kinds counts more than all of these together. */
function misfitOf(brackets: readonly Bracket[]): number {
  const open: Bracket[] = [];
  let cost = 0;
  for (const bracket of brackets) {
    if (bracket.sign in closerOf) {
      open.push(bracket);
      continue;
    }
    const partner = open.pop();
    if (!partner || closerOf[partner.sign] !== bracket.sign) cost += maxBrackets;
    else if (partner.line !== bracket.line && !(bracket.beginsLine && bracket.indent === partner.indent)) cost += 1;
  }
  return cost;
}
