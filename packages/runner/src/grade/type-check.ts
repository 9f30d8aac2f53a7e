/**
 * Runs the TypeScript compiler on a submission, with the options of the exercises. Ignores errors in code that runs correctly,
 * such as a parameter without a type (see `diagnostics.ts`).
 */

import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { isSealed } from '@weekend/sealed/file';
import { isFrameworkFile, root } from '@weekend/workshop/paths';
import { problemText } from '../isolation/problem-text.ts';
import { explainDiagnostic } from './compiler-advice.ts';
import { countingErrors, type Diagnostic, isMissingImport, parseDiagnostics } from './diagnostics.ts';

/** The result of the compiler. Its strings can contain encoded texts. */
export type TypeCheckResult =
  | { kind: 'compiles' }
  /** The compiler's errors, one per line: `election.ts:12:5 Type …`. */
  | { kind: 'errors'; errors: readonly string[] }
  /** The compiler could not run because of a problem of this machine, so the result is unknown. */
  | { kind: 'unknown'; why: string };

export async function typeCheck(submission: string, imports: readonly string[]): Promise<TypeCheckResult> {
  const compiler = findCompiler();
  if (!compiler)
    return { kind: 'unknown', why: problemText('compiler-missing', { system: `${process.platform} ${process.arch}` }) };
  const file = realpathSync(submission);
  // The reference in a student's folder is encrypted, so it cannot be checked here. It was checked before the encryption.
  if (isSealed(readFileSync(file, 'utf8'))) return { kind: 'compiles' };
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'weekend-')));
  try {
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(configFor(file, imports)));
    return read(await output(compiler, folder), folder, file);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Returns the path of the native compiler. Calling it directly is faster than TypeScript's JavaScript launcher. */
export function findCompiler(): string | undefined {
  try {
    const typescript = createRequire(import.meta.url).resolve('typescript/package.json');
    const native = `@typescript/typescript-${process.platform}-${process.arch}/package.json`;
    const name = process.platform === 'win32' ? 'tsc.exe' : 'tsc';
    const compiler = join(dirname(createRequire(typescript).resolve(native)), 'lib', name);
    return existsSync(compiler) ? compiler : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the paths of the framework's packages, so that they are found from any folder. */
const pathsOf = (imports: readonly string[]): object =>
  Object.fromEntries(imports.map((name) => [name, [join(root, 'packages', basename(name), 'src', 'index.ts')]]));

/** The compiler options for a submission outside a package. */
export const submissionOptions: object = {
  module: 'esnext',
  moduleResolution: 'bundler',
  moduleDetection: 'force',
  allowJs: true,
};

/** Returns a configuration with the options of the exercises, and with the settings for a file in another folder. */
const configFor = (file: string, imports: readonly string[]): object => ({
  extends: join(root, 'exercises', 'tsconfig.stage.json'),
  compilerOptions: {
    ...submissionOptions,
    paths: pathsOf(imports),
  },
  files: [file, join(root, 'exercises', 'console.d.ts')],
});

interface Output {
  /** The exit code. Undefined if the compiler could not be started or was ended by a signal. */
  code: number | undefined;
  text: string;
}

function output(compiler: string, folder: string): Promise<Output> {
  const args = ['-p', folder, '--pretty', 'false'];
  const options = { cwd: folder, timeout: 30_000, maxBuffer: 16 * 2 ** 20 };
  return new Promise((resolve) => {
    execFile(compiler, args, options, (error, stdout, stderr) => {
      const code = error === null ? 0 : typeof error.code === 'number' ? error.code : undefined;
      resolve({ code, text: code === undefined ? `${error?.message}` : `${stdout}${stderr}` });
    });
  });
}

function read({ code, text }: Output, folder: string, file: string): TypeCheckResult {
  if (code === 0) return { kind: 'compiles' };
  const found = parseDiagnostics(text);
  const placeOf = ({ path }: Diagnostic): string => resolve(folder, path);
  const studentErrors = found.filter((each) => !isMissingImport(each) && !isFrameworkFile(placeOf(each)));
  const errors = countingErrors(studentErrors, (each) => readFileSync(placeOf(each), 'utf8')).map((each) => {
    const { line, column } = each;
    const place = `${nameOf(placeOf(each), file)}:${line}:${column}`;
    return `${place} ${explainDiagnostic(each, readFileSync(placeOf(each), 'utf8'))}`;
  });
  if (errors.length > 0) return { kind: 'errors', errors };
  if (code !== undefined && found.length > 0) return { kind: 'compiles' };
  const first = text.split('\n').find((line) => line.trim() !== '');
  return { kind: 'unknown', why: problemText('compiler-failed', { output: String(first ?? code) }) };
}

const nameOf = (where: string, file: string): string =>
  where.startsWith(dirname(file) + sep) ? where.slice(dirname(file).length + 1) : basename(where);
