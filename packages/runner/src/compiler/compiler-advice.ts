/** Explains what to write instead, for compiler errors whose message does not say it or gives misleading advice. */
import { problemText } from '../isolation/problem-text.ts';
import { explainMissingApi } from '../isolation/restrictions/suggested-api.ts';
import { conflictMarkerCode, type Diagnostic, invalidCharacterCode, missingBlockCode } from './diagnostics.ts';
import { quoteCompiler } from './quote-compiler.ts';
import { withoutUnionMember } from './union-details.ts';
import { explainCharacter } from './wrong-character.ts';

/** An error with its place in the code. */
interface Context extends Diagnostic {
  source: string;
  /** The lines above the error. */
  above: string;
  /** The line of the error, before and from its column. */
  before: string;
  rest: string;
  /** The word at the column. */
  name: string;
  /** The most specific line of the compiler's message. */
  cause: string;
}

/** Returns the encoded message of an error. `source` is the text of its file. */
export function explainDiagnostic(diagnostic: Diagnostic, source: string): string {
  const { code, message, line, column } = diagnostic;
  const lines = source.split(/\r\n|\r|\n/);
  const [above, text] = [lines.slice(0, line - 1).join('\n'), lines[line - 1] ?? ''];
  const [before, rest] = [text.slice(0, column - 1), text.slice(column - 1)];
  const name = /^\w+/.exec(rest)?.[0] ?? '';
  const details = withoutUnionMember(diagnostic, [rest, ...lines.slice(line)].join('\n'));
  const error = { ...diagnostic, details, source, above, before, rest, name, cause: details.at(-1) ?? message };
  if (code === conflictMarkerCode) return problemText('compile-conflict');
  if (code === missingBlockCode) return problemText('compile-braces', { example: 'for (…) { … }' });
  const wrongCharacter = isAboutCharacters(diagnostic) && explainCharacter(rest);
  if (wrongCharacter) return wrongCharacter;
  if (message.includes('erasableSyntaxOnly')) return explainSyntax(error);
  if (message.includes('type-only import')) return problemText('compile-import-type', { name });
  const ownAdvice = explainForeignHabit(error) ?? explainHiddenCause(error);
  if (ownAdvice) return ownAdvice;
  if (code === 18004 || /^Cannot find name/.test(message)) return explainName(error);
  if (code === 2339 || code === 2551) return explainField(error);
  return quoteWithAdvice(error);
}

function quoteWithAdvice(error: Context): string {
  const advice = adviceFor(error);
  if (error.details.length === 0) return advice ? `${quoteMessage(error)} ${advice}` : quoteMessage(error);
  return advice ? `${quoteCause(error)} ${advice}` : `${quoteMessage(error)} ${quoteCause(error)}`;
}

const quoteMessage = ({ message, japanese }: Context): string => quoteCompiler(message, japanese?.message);

const quoteCause = ({ cause, details, japanese }: Context): string =>
  quoteCompiler(cause, japanese?.details[details.length - 1]);

/** Full-width letters are valid in a name, so the compiler only reports an unknown or unexpected name. */
const isAboutCharacters = ({ code, message }: Diagnostic): boolean =>
  code === invalidCharacterCode || code === 1005 || /^(Cannot find name|Property) '/.test(message);

/** Explains the habits from other languages that only the compiler's message shows. `habits/` has the others. */
function explainForeignHabit({ code, message, cause, before, rest, name }: Context): string | undefined {
  const isClass =
    before.endsWith('instanceof ') ||
    /^(isinstance|Follower|Candidate|Leader|Entry|Version|RequestVote|AppendEntries|\w*Reply)\(/.test(rest);
  if (isClass && /^Cannot find name|only refers to a type/.test(message))
    return problemText('habit-class', { example: "{ kind: 'candidate', … }" });
  if (code === 18004 && /^\w+ ?=/.test(rest))
    return problemText('habit-foreign', { found: `{ ${name} = … }`, instead: `{ ${name}: … }` });
  if (code === 2447) return problemText('habit-bitwise');
  if (code === 1107) return problemText('habit-for-each-exit', { instead: 'for (const item of list) { … }' });
  if (/^Argument of type '\(\w+: .*, \w+: .*\) => boolean' .* => number'/.test(message))
    return problemText('habit-comparator', { instead: '(a, b) => a - b' });
  return /^Type '(Set|Map)<.*(\[\]'|'Record<)/.test(cause) ? problemText('habit-collection') : undefined;
}

/** The codes of a variable, a function or a field that is declared twice. */
const duplicateCodes = [1117, 2300, 2393, 2451];

/** Explains mistakes for which the compiler's own message points to the wrong place. */
function explainHiddenCause({ code, message, cause, name, source }: Context): string | undefined {
  if (message.includes("'lib' compiler option")) return problemText('compile-unavailable', { name });
  if (duplicateCodes.includes(code)) return problemText('compile-twice', { name });
  if (/=> (?!Promise<|void).*is not assignable to type '.*World<.*=> undefined'/.test(message))
    return problemText('compile-returned-reply', { name });
  const isOfForIn = name !== '' && new RegExp(`for \\((const|let|var) ${name} in `).test(source);
  if (isOfForIn && /'string'/i.test(cause)) return problemText('compile-for-in', { name });
  // This is the result of `sorted.find` for a list whose type is unknown.
  if (/'\{ key: string; \}/.test(message + cause)) return problemText('compile-helper');
  return code === 2367 && message.includes("'Role' and") ? problemText('compile-role-kind') : undefined;
}

/** Node.js only removes types, so it cannot run TypeScript syntax that generates code. */
function explainSyntax({ before, rest, name }: Context): string {
  if (/\benum\s+$/.test(before)) return problemText('compile-enum', { name });
  if (/^(private|public|protected|readonly|override)$/.test(name)) return problemText('compile-parameter-property');
  return problemText(rest.startsWith('<') ? 'compile-assertion' : 'compile-namespace');
}

/** The rules in `habits/` see the code without its types. */
const foreignTypes = new Map([
  ['int', 'number'],
  ['long', 'number'],
  ['float', 'number'],
  ['double', 'number'],
  ['Integer', 'number'],
  ['bool', 'boolean'],
  ['str', 'string'],
  ['None', 'void'],
  ['List', 'Array'],
]);

/** Returns the indentation of the functions in the exported object. */
const indentOf = (source: string): string => /^export const .*\{[\r\n]+([ \t]+)/m.exec(source)?.[1] ?? '  ';

function explainName(error: Context): string {
  const { name, rest, source, message } = error;
  const module = /^['"]([^'"]+)/.exec(rest)?.[1];
  if (module) return problemText('compile-node-module', { name: module });
  if (new RegExp(`[(,]\\s*_${name}\\b`).test(source)) return problemText('compile-underscore', { name });
  const object = /^export const (\w+)/m.exec(source)?.[1];
  if (object && new RegExp(`^${indentOf(source)}(async )?${name}(\\(|: .*=>).*\\{\\s*$`, 'm').test(source))
    return problemText('compile-method', { name, object });
  const instead = /[:<,] ?$/.test(error.before) ? foreignTypes.get(name) : undefined;
  if (instead) return problemText('compile-other-name', { name, instead });
  // For a global of Node.js such as `process`, TypeScript suggests installing types. But a stage may not use these globals.
  if (name in globalThis || message.includes('@types/node'))
    return problemText('compile-global', { name, why: explainMissingApi(/^\w+(\.\w+)?/.exec(rest)?.[0] ?? name) });
  return `${quoteMessage(error)} ${problemText('compile-name')}`;
}

const roleOfField = new Map([
  ['leader', 'follower'],
  ['preVotes', 'follower'],
  ['votes', 'candidate'],
  ['nextIndex', 'leader'],
  ['matchIndex', 'leader'],
  ['nextChunk', 'leader'],
]);

function explainField(error: Context): string {
  const { name, message, details, code } = error;
  const role = /type '(Role|Follower|Candidate|Leader)\b/.test(message) && roleOfField.get(name);
  if (role) return problemText(chooseRoleAdvice(error, role), { name, role });
  if (message.includes("type 'State'") && roleOfField.has(name))
    return problemText('compile-other-name', { name, instead: `state.role.${name}` });
  if (message.includes("type 'State'") && /^last(Index|Term)$/.test(name))
    return problemText('compile-other-name', { name: `state.${name}`, instead: `${name}(state.log)` });
  if (/^(push|pop|shift|unshift|splice|sort|reverse)$/.test(name) && message.includes("type 'readonly "))
    return problemText('compile-readonly', { name });
  if (message.includes("type 'Promise<")) return `${quoteMessage(error)} ${problemText('compile-await')}`;
  if (message.includes("type 'never'")) return `${quoteMessage(error)} ${problemText('compile-impossible')}`;
  // For a union, the details name the member without this field.
  if (code === 2339 && details.length > 0) return `${quoteMessage(error)} ${problemText('compile-kind')}`;
  // The tasks let a student extend only the state of a node.
  const isOfState = /on type '(Causal|Coordinate|Eventual|Primary|Sequential)?State'/.test(message);
  return isOfState ? `${quoteMessage(error)} ${problemText('compile-field')}` : quoteMessage(error);
}

/** The compiler forgets a check of the role after an assignment to `state.role`, and inside a callback. */
function chooseRoleAdvice({ above, before }: Context, role: string): `compile-role${'' | '-replaced' | '-callback'}` {
  const body = `${above}\n${before}`.split(new RegExp(`^(?:\\}|${indentOf(above)}\\},)`, 'm')).at(-1) ?? '';
  const check = new RegExp(`kind (?:!==? ['"]${role}['"]|===? ['"]${role}['"](?!\\)[\\s{]*return)).*`, 's');
  const afterCheck = check.exec(body)?.[0] ?? '';
  if (afterCheck.includes('.role = ')) return 'compile-role-replaced';
  return /\(.*(=>|function)/s.test(withoutClosedCalls(afterCheck)) ? 'compile-role-callback' : 'compile-role';
}

const withoutClosedCalls = (code: string): string =>
  /\([^()]*\)/.test(code) ? withoutClosedCalls(code.replaceAll(/\([^()]*\)/g, '')) : code;

/** Gives no advice if the error has several usual causes, because the report says to follow the advice first. */
function adviceFor(error: Context): string | undefined {
  const { code, message, cause, before, rest } = error;
  if (/=> Promise<.*is not assignable to type '.*=> undefined'/.test(message)) return problemText('compile-async');
  if (isReturnMissing(error)) return problemText('compile-return');
  if (isPossiblyMissing(error))
    return problemText((before + rest).includes('termAt(') ? 'compile-term-at' : 'compile-null');
  if (/^Type 'string' is not assignable to type '"/.test(cause)) return problemText('compile-literal');
  if (/is missing in type '\{|^Type '\{.* is missing the following/.test(cause) && rest.includes('{'))
    return problemText('compile-missing');
  if (isResultForFunction(error)) return problemText('compile-function');
  const hasPromise = /(?<!(to|from|required in|parameter of) type )'Promise</.test(cause);
  if (hasPromise && code !== 2322) return problemText('compile-await');
  if (code === 2367 && /'".*' and '"/.test(message)) return problemText('compile-impossible');
  if (code === 2588) return problemText('compile-const');
  return code === 1308 ? problemText('compile-needs-async') : undefined;
}

const isReturnMissing = ({ code, message, cause }: Context): boolean =>
  code === 2355 ||
  code === 2366 ||
  (/ype '\(.*\) => /.test(message) && /^Type '(void|undefined)' .* type '(?!Promise<)/.test(cause));

/** Returns false for a value that is always `null` or `undefined`, because no check can help there. */
const isPossiblyMissing = ({ message, details, cause }: Context): boolean =>
  / is possibly '(null|undefined)'/.test(cause) ||
  (/^Type '(null|undefined)'/.test(cause) && /ype '[^'({]*' is not/.test([message, ...details].at(-2) ?? ''));

/** Returns whether a place that takes a function gets a promise, or the result of another call. */
function isResultForFunction({ message, details, rest }: Context): boolean {
  const mismatch = /ype '(.*?)' is not assignable to (?:parameter of )?type '(.*)'/;
  const [, found = '', expected = ''] = mismatch.exec([message, ...details].join('\n')) ?? [];
  // For an object, the compiler says so itself, even if the function's type has an alias such as `Task<T>`.
  const noSignature = `Type '${found.replace(/\[\]$/, '')}' provides no match for the signature`;
  const isObject = !found.includes('=>') && details.some((line) => line.startsWith(noSignature));
  const isPrimitive = /^(void|number|string|boolean)$/.test(found) && /^\(.*\) => .*(?<!\)\[\])$/.test(expected);
  return (isObject || isPrimitive) && (/^(Promise<|void$)/.test(found) || /^(await )?[\w.]+\(/.test(rest));
}
