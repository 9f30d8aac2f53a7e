/** Parses the errors that TypeScript prints, and leaves out those that would not help, such as a missing type declaration. */

export interface Diagnostic {
  /** The path as TypeScript prints it, relative to the folder of the configuration. */
  readonly path: string;
  readonly line: number;
  readonly column: number;
  readonly code: number;
  readonly message: string;
  /** The lines that TypeScript prints below the message, from general to specific. */
  readonly details: readonly string[];
  /** The compiler's own translation of `message` and `details`. */
  readonly japanese?: Pick<Diagnostic, 'message' | 'details'> | undefined;
}

export interface ExplainedDiagnostic extends Diagnostic {
  /** The grader's message, as an encoded text. */
  readonly explanation: string;
  /** See `Warning`. */
  readonly functions?: readonly string[];
}

/** The code of a habit from another language that the compiler accepts. The compiler has no such code. */
export const habitCode = 0;

/** Our own code for a top-level variable that a function changes. Only a failed grade shows it. */
export const sharedVariableCode = -1;

export const invalidCharacterCode = 1127;
export const conflictMarkerCode = 1185;
/** A declaration is the whole body of a loop or a branch. */
export const missingBlockCode = 1156;

const firstLine = /^(.+?)\((\d+),(\d+)\): error TS(\d+): (.*)$/;

export function parseDiagnostics(output: string): Diagnostic[] {
  const uniqueDiagnostics: (Diagnostic & { details: string[] })[] = [];
  for (const line of output.split(/\r?\n/)) {
    const [, path, row, column, code, message] = firstLine.exec(line) ?? [];
    if (path !== undefined && message !== undefined)
      uniqueDiagnostics.push({
        path,
        line: Number(row),
        column: Number(column),
        code: Number(code),
        message,
        details: [],
      });
    else if (line.startsWith('  ')) uniqueDiagnostics.at(-1)?.details.push(line.trim());
  }
  return uniqueDiagnostics;
}

/** Returns whether an import is missing. This mistake gets a better message when the file is loaded. */
export const isMissingImport = ({ message }: Diagnostic): boolean => /^Cannot find (module|name 'node:)/.test(message);

/** Returns the errors that the student should see. `sourceOf` returns the text of a diagnostic's file. */
export function helpfulErrors(
  diagnostics: readonly Diagnostic[],
  sourceOf: (diagnostic: Diagnostic) => string,
): Diagnostic[] {
  const ownFields = new Set(diagnostics.flatMap((diagnostic) => ownField(diagnostic, sourceOf) ?? []));
  return diagnostics.filter((diagnostic) => {
    const { code, message } = diagnostic;
    const isOwnField = code === 2339 && ownFields.has(quoted(message));
    // Node.js removes a declaration with `declare`, so its name can be repeated.
    if (code === 2451 && /\bdeclare (global|const|let|var)\b/.test(sourceOf(diagnostic))) return false;
    return (
      !(isMissingType(code) || isUnusedExpectation(code) || returnsVoid(diagnostic) || isOwnField) &&
      !isExtraField(diagnostic)
    );
  });
}

/**
 * Returns whether the error is about a parameter or variable without a type. Codes 7027 to 7030 are about unreachable code
 * instead.
 */
export const isMissingType = (code: number): boolean => code >= 7005 && code <= 7057 && !(code >= 7027 && code <= 7030);

/** Returns whether `@ts-expect-error` has no error to suppress. The editor's configuration may report one there. */
const isUnusedExpectation = (code: number): boolean => code === 2578;

/**
 * Returns whether the error is about a handler that returns the result of a `void` function, for example
 * `return world.send(…)`. The code runs correctly, because this result is `undefined`.
 */
const returnsVoid = ({ message, details }: Diagnostic): boolean =>
  (details.at(-1) ?? message) === "Type 'void' is not assignable to type 'undefined'.";

/**
 * Returns the name of a field that the student has added to an object, which is allowed. A field counts as added if the code
 * writes it. If the code only reads an unknown field, its name is probably misspelled.
 */
function ownField(diagnostic: Diagnostic, sourceOf: (diagnostic: Diagnostic) => string): string | undefined {
  if (isExtraField(diagnostic)) return quoted(diagnostic.message);
  if (diagnostic.code !== 2339) return undefined;
  const line = sourceOf(diagnostic).split(/\r\n|\r|\n/)[diagnostic.line - 1] ?? '';
  const isAssigned = /^\w+\s*(=(?![=>])|[-+*/%&|^?]{1,2}=|\+\+|--)/.test(line.slice(diagnostic.column - 1));
  const isIncremented = /(\+\+|--)[\w.[\]]+$/.test(line.slice(0, diagnostic.column - 1));
  return isAssigned || isIncremented ? quoted(diagnostic.message) : undefined;
}

/**
 * Returns whether the error is about an additional field in an object literal, for example in `state.role = { kind:
 * 'candidate', votes: [], since: world.now }`.
 */
const isExtraField = ({ code }: Diagnostic): boolean => code === 2353;

/** Returns the first name that a compiler message contains in quotation marks. */
const quoted = (message: string): string => /'(.+?)'/.exec(message)?.[1] ?? '';
