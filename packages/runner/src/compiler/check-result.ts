/** Divides the compiler's errors into those that stop a grade and warnings. Node.js and the browser share this rule. */
import { parseText } from '@weekend/protocol/encoded-text';
import type { Warning } from '@weekend/workshop/grade';
import { inEnglish } from '../isolation/problem-text.ts';
import {
  type Diagnostic,
  type ExplainedDiagnostic,
  habitCode,
  isMissingImport,
  missingBlockCode,
  sharedVariableCode,
} from './diagnostics.ts';

/** The result of the compiler. Its strings can contain encoded texts. */
export type TypeCheckResult =
  /** The file can run, even if it has type errors. The grade decides whether to show `sharedVariables`. */
  | { kind: 'compiles'; warnings?: readonly Warning[]; sharedVariables?: readonly Warning[] }
  /** Syntax errors, one per line: `election.ts:12:5 …`. */
  | { kind: 'errors'; errors: readonly string[] }
  /** The compiler could not run because of a problem of this machine, so the result is unknown. */
  | { kind: 'unknown'; why: string };

/**
 * The codes of the common errors with which Node.js cannot parse a file. After a syntax error with another code, the
 * student gets a warning and the message of Node.js.
 */
const parseCodes = new Set([
  1002, 1003, 1005, 1010, 1011, 1012, 1068, 1109, 1110, 1127, 1128, 1129, 1130, 1131, 1134, 1135, 1136, 1137, 1138,
  1160, 1161, 1185, 1434, 1435, 1472,
]);

/** The codes of syntax that Node.js cannot run, such as an enum or a repeated `const`. Each of these errors has its own cause. */
const unsupportedCodes = new Set([missingBlockCode, 1294, 1308, 1484, 2451]);

/** Returns whether the compiler lost its place in the file. The errors after such an error are not reliable. */
export const isParseError = ({ code }: Diagnostic): boolean => parseCodes.has(code);

export const isSyntaxError = (error: Diagnostic): boolean => isParseError(error) || unsupportedCodes.has(error.code);

const isSharedVariable = ({ code }: Diagnostic): boolean => code === sharedVariableCode;

/** Each `path` is relative to the folder of the submission. */
export function toCheckResult(diagnostics: readonly ExplainedDiagnostic[]): TypeCheckResult {
  const shown = diagnostics.filter((each) => !isMissingImport(each));
  const errors = shown
    .filter(isSyntaxError)
    .map(({ path, line, column, explanation }) => `${path}:${line}:${column} ${explanation}`);
  if (errors.length > 0) return { kind: 'errors', errors };
  const warnings = toWarnings(shown.filter((each) => !isSharedVariable(each)));
  const sharedVariables = toWarnings(shown.filter(isSharedVariable));
  return {
    kind: 'compiles',
    ...(warnings.length > 0 && { warnings }),
    ...(sharedVariables.length > 0 && { sharedVariables }),
  };
}

const toWarnings = (diagnostics: readonly ExplainedDiagnostic[]): Warning[] =>
  diagnostics.slice(0, maxWarnings).map(({ path, line, column, code, explanation, functions }) => ({
    kind: kindOf(code, explanation),
    file: path,
    line,
    column,
    message: inEnglish(explanation),
    encodedMessage: explanation,
    ...(functions && { functions }),
  }));

function kindOf(code: number, explanation: string): Warning['kind'] {
  if (code === sharedVariableCode) return 'shared-variable';
  if (code !== habitCode) return 'type';
  return parseText(explanation)?.id === 'compile-assignment' ? 'assignment' : 'habit';
}

/** Limits the size of a stored grade. */
const maxWarnings = 50;
