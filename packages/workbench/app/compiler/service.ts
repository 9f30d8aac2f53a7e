/** Removes types, and provides the errors, completions and descriptions of TypeScript's language service. */

import ts from '@typescript/typescript6';
import { isParseError, isSyntaxError } from '@weekend/runner/grade/check-result';
import { explainDiagnostic } from '@weekend/runner/grade/compiler-advice';
import { type ExplainedDiagnostic, helpfulErrors } from '@weekend/runner/grade/diagnostics';
import { findSyntaxCause } from '@weekend/runner/grade/syntax-error';
import { addHabits } from '@weekend/runner/habits/find-habits';
import blankTypes from 'ts-blank-space';
import type { SourceFiles } from '../../server/http-types.ts';
import type { CompiledFile, CompiledFiles, EditorData } from '../editor/data.ts';
import { type Edit, importableNames, importEdits } from './imports.ts';

export interface CompilerRequest {
  method: keyof Compiler;
  /** All files of the stage. */
  files: SourceFiles;
  file: string;
  position: number;
  /** The packages that the stage may import. */
  packages: readonly string[];
}

interface CompilerError extends ExplainedDiagnostic {
  from: number;
  to: number;
  severity: 'error' | 'warning';
}

export interface Compiler {
  compile(request: CompilerRequest): CompiledFiles;
  /** Returns the errors and warnings in the file and in the files that it imports. */
  check(request: CompilerRequest): CompilerError[];
  /** Returns the names that fit the position. A name with `detail` must first be imported from that package. */
  complete(request: CompilerRequest): { label: string; type?: string; detail?: string }[];
  addImport(request: CompilerRequest): Edit[];
  /** Returns the type and the comment of the name at the position. */
  describe(request: CompilerRequest): string;
}

export function createCompiler(types: EditorData['types']): Compiler {
  let current: Pick<CompilerRequest, 'files' | 'file'> = { files: {}, file: '' };
  const { options } = ts.convertCompilerOptionsFromJson(types.options, '/');
  const { paths = {} } = options;
  const readFile = (path: string): string | undefined => current.files[path.slice(1)] ?? types.files[path.slice(1)];
  const service = ts.createLanguageService({
    readFile,
    fileExists: (path) => readFile(path) !== undefined,
    useCaseSensitiveFileNames: () => true,
    getCompilationSettings: () => options,
    getCurrentDirectory: () => '/',
    getDefaultLibFileName: () => '/lib.d.ts',
    getScriptFileNames: () => [`/${current.file}`, '/exercises/console.d.ts', ...Object.values(paths).flat()],
    getScriptVersion: (path) => current.files[path.slice(1)] ?? '',
    getScriptSnapshot: (path) => ts.ScriptSnapshot.fromString(readFile(path) ?? ''),
  });
  return {
    compile: ({ files }) => Object.fromEntries(Object.entries(files).map(([path, text]) => [path, compile(text)])),
    check(request) {
      current = request;
      const program = service.getProgram();
      const used = Object.keys(request.files)
        .map((path) => `/${path}`)
        .filter((path) => program?.getSourceFile(path));
      const syntax = used.flatMap((path) => service.getSyntacticDiagnostics(path));
      const all = syntax.length > 0 ? syntax : used.flatMap((path) => service.getSemanticDiagnostics(path));
      const errors = helpfulErrors(all.flatMap(toError), ({ path }) => request.files[path] ?? '') as CompilerError[];
      const first = errors.find(isParseError);
      if (first) return [withCause(first, request.files[first.path] ?? '')];
      const sources = new Map(used.map((path) => [path.slice(1), readFile(path) ?? '']));
      return addHabits(errors, sources, blankTypes).map((each) =>
        'severity' in each ? each : { ...each, from: each.start, to: each.end, severity: 'warning' },
      );
    },
    complete(request) {
      current = request;
      const found = service.getCompletionsAtPosition(`/${request.file}`, request.position, {});
      const known = (found?.entries ?? []).map(({ name, kind }) => ({ label: name, type: kind }));
      if (!found || found.isMemberCompletion || !known.some(({ type }) => type === 'keyword')) return known;
      const importable = importableNames(service, paths, request.packages);
      return [...known, ...importable.filter(({ label }) => !known.some((each) => each.label === label))];
    },
    addImport(request) {
      current = request;
      return importEdits(service, `/${request.file}`, request.position, request.packages);
    },
    describe(request) {
      current = request;
      const info = service.getQuickInfoAtPosition(`/${request.file}`, request.position);
      return [info?.displayParts, info?.documentation].map(ts.displayPartsToString).join('\n\n').trim();
    },
  };
}

/** Replaces types by spaces, as Node.js does, so that all positions stay the same. */
function compile(source: string): CompiledFile {
  const text = blankTypes(source);
  // `pos` is the position of the opening quote.
  const imports = ts
    .preProcessFile(text)
    .importedFiles.map(({ fileName, pos, end }) => ({ specifier: fileName, start: pos + 1, end: end + 1 }));
  return { text, imports };
}

function toError({ file, start = 0, length = 0, code, messageText }: ts.Diagnostic): CompilerError[] {
  if (!file) return [];
  const { line, character } = file.getLineAndCharacterOfPosition(start);
  const [message = '', ...details] = ts.flattenDiagnosticMessageText(messageText, '\n').split(/\n\s*/);
  const diagnostic = { path: file.fileName.slice(1), line: line + 1, column: character + 1, code, message, details };
  const severity = isSyntaxError(diagnostic) ? 'error' : 'warning';
  return [
    { ...diagnostic, from: start, to: start + length, severity, explanation: explainDiagnostic(diagnostic, file.text) },
  ];
}

function withCause(error: CompilerError, source: string): CompilerError {
  const cause = findSyntaxCause(source, error.line);
  return cause ? { ...error, ...cause, from: cause.start, to: cause.start + 1 } : error;
}
