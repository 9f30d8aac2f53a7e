/** Finds the calls of `notWritten` in a student's file, which may be half-written. Indentation decides nothing, because editors change it. */
import { readCode, type Token } from './tokens.ts';

interface Call {
  name: string;
  line: number;
  /** Whether only an `if`, an `else` or a `switch` leads to the call. */
  isInBranch: boolean;
}

/** The code between two brackets. */
interface Scope {
  kind: 'braces' | 'condition' | 'loop-head' | 'method-parameters' | 'parentheses';
  isInBranch: boolean;
  /** Whether the scope's current statement is the body of a branch. */
  isAtBranch: boolean;
}

export function listCalls(text: string): Call[] {
  const tokens = readCode(text);
  const inBranch = markBranches(tokens);
  return tokens.flatMap(({ value, line }, i) => {
    if (value !== 'notWritten' || tokens[i + 1]?.value !== '(') return [];
    const [, name = ''] = /^\W?(\w*)/.exec(tokens[i + 2]?.value ?? '') ?? [];
    return { name, line, isInBranch: inBranch[i] === true };
  });
}

/** Returns for each token whether it is in a branch. */
function markBranches(tokens: readonly Token[]): boolean[] {
  const file: Scope = { kind: 'braces', isInBranch: false, isAtBranch: false };
  const scopes: Scope[] = [];
  /** The scope that the previous token has closed. */
  let closed: Scope['kind'] | undefined;

  return tokens.map(({ value }, i) => {
    // A half-written method can leave a branch open, which must not include the next method.
    if (closed === 'method-parameters' && ['{', ':'].includes(value)) scopes.length = 0;

    const scope = scopes.at(-1) ?? file;
    if (closed === 'condition' || keywordAt(tokens, i) === 'else') scope.isAtBranch = true;
    else if (closed !== 'loop-head' && beginsStatement(tokens, i)) scope.isAtBranch = false;
    const isInBranch = scope.isInBranch || scope.isAtBranch;

    if (value === '{') scopes.push({ kind: 'braces', isInBranch, isAtBranch: false });
    if (value === '(') scopes.push({ kind: classifyParentheses(tokens, i), isInBranch, isAtBranch: false });
    closed = closeScope(scopes, value);
    return isInBranch;
  });
}

/** Removes the scope that a bracket closes, and returns its kind. A brace also closes the parentheses that were left open. */
function closeScope(scopes: Scope[], bracket: string): Scope['kind'] | undefined {
  if (bracket === '}')
    return scopes.splice(
      Math.max(
        0,
        scopes.findLastIndex(({ kind }) => kind === 'braces'),
      ),
    )[0]?.kind;
  return bracket === ')' && scopes.at(-1)?.kind !== 'braces' ? scopes.pop()?.kind : undefined;
}

function classifyParentheses(tokens: readonly Token[], at: number): Scope['kind'] {
  const word = keywordAt(tokens, at - 1);
  if (word === 'if' || word === 'switch') return 'condition';
  if (word === 'for' || word === 'while') return 'loop-head';

  const before = tokens.slice(Math.max(0, at - 5), at).map(({ value }) => value);
  return /\} , (async )?(\* )?\w+$/.test(before.join(' ')) ? 'method-parameters' : 'parentheses';
}

/** The words that need more of their statement after them, and those that need its beginning before them. */
const needsRest = ['await', 'else', 'new', 'typeof', 'void', 'as', 'in', 'instanceof', 'satisfies'];
const needsBeginning = ['catch', 'finally', 'as', 'in', 'instanceof', 'satisfies'];

/** Returns whether a statement begins at a token. Semicolons are optional, so a word on a new line can begin one. */
function beginsStatement(tokens: readonly Token[], at: number): boolean {
  const previous = tokens[at - 1];
  const token = tokens[at];
  if (!previous || !token || needsBeginning.includes(token.value)) return false;
  if (previous.value === ';' || previous.value === '}') return true;

  const isWordOnNewLine = token.type === 'IdentifierName' && token.line > previous.line;
  const endsWithOperator = previous.type === 'Punctuator' && ![')', ']', '>', '++', '--', '!'].includes(previous.value);
  const isIncomplete =
    endsWithOperator || previous.value.endsWith('${') || needsRest.includes(keywordAt(tokens, at - 1));
  return isWordOnNewLine && !isIncomplete;
}

/** Returns the text of a token, unless it is the name of a property, as in `rule.else`. */
const keywordAt = (tokens: readonly Token[], at: number): string =>
  tokens[at - 1]?.value.endsWith('.') ? '' : (tokens[at]?.value ?? '');
