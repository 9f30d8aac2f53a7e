/**
 * Runs the TypeScript compiler on a submission, with the options of the exercises. Ignores errors in code that runs correctly,
 * such as a parameter without a type (see `diagnostics.ts`).
 */

import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, isAbsolute, join, resolve, sep } from 'node:path';
import { language } from '@weekend/messages/language';
import { isSealed } from '@weekend/sealed/file';
import { createTempFolder } from '@weekend/system/files/temp-folder';
import { isFrameworkFile, root } from '@weekend/system/paths';
import { decodeUnicode } from '@weekend/workshop/loader/decode-unicode';
import { stripTypes } from '@weekend/workshop/parse-source';
import type { Compile } from '../habits/find-habits.ts';
import { killWithParent } from '../isolation/kill-with-parent.ts';
import { problemText } from '../isolation/problem-text.ts';
import { type TypeCheckResult, toCheckResult } from './check-result.ts';
import { explainDiagnostic } from './compiler-advice.ts';
import { type Diagnostic, type ExplainedDiagnostic, helpfulErrors, parseDiagnostics } from './diagnostics.ts';

export type { TypeCheckResult };

/** Reads the file at once. The search for habits needs more runs of the compiler, which wait for `idle`. */
export async function typeCheck(
  submission: string,
  imports: readonly string[],
  { idle, signal }: { idle?: Promise<void> | undefined; signal?: AbortSignal | undefined } = {},
): Promise<TypeCheckResult> {
  const compiler = findCompiler();
  if (!compiler)
    return { kind: 'unknown', why: problemText('compiler-missing', { system: `${process.platform} ${process.arch}` }) };
  const file = realpathSync(submission);
  // The reference in a student's folder is encrypted, so it cannot be checked here. It was checked before the encryption.
  if (isSealed(readFileSync(file, 'utf8'))) return { kind: 'compiles' };
  return inFolder(new Map([['tsconfig.json', JSON.stringify(configFor([file], imports))]]), async (folder) => {
    const printed = await output(compiler, folder, signal);
    if (printed.isTimeout) return { kind: 'unknown', why: problemText('compiler-timeout', { seconds: maxSeconds }) };
    const found = parseDiagnostics(printed.text);
    if (printed.code === undefined || (printed.code !== 0 && found.length === 0)) {
      const first = printed.text.split('\n').find((line) => line.trim() !== '');
      return { kind: 'unknown', why: problemText('compiler-failed', { output: String(first ?? printed.code) }) };
    }
    const isTranslated = found.length > 0 && language() === 'ja';
    return read(
      isTranslated ? addJapanese(found, await output(compiler, folder, signal, 'ja')) : found,
      listOwnFiles(printed.text, file),
      folder,
      file,
      async (files, options) => {
        await idle;
        return compileCopies(compiler, imports, files, options, signal);
      },
    );
  });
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

/** The options that find the modules of a submission outside a package. All rules are in `tsconfig.stage.json`. */
export const submissionOptions = {
  module: 'esnext',
  moduleResolution: 'bundler',
  moduleDetection: 'force',
  allowJs: true,
};

/** Returns a configuration with the options of the exercises, and with the settings for a file in another folder. */
const configFor = (files: readonly string[], imports: readonly string[], options = {}): object => ({
  extends: join(root, 'exercises', 'tsconfig.stage.json'),
  compilerOptions: {
    ...submissionOptions,
    ...options,
    paths: pathsOf(imports),
  },
  files: [...files, join(root, 'exercises', 'console.d.ts')],
});

interface Output {
  /** The exit code. Undefined if the compiler could not be started or was ended by a signal. */
  code: number | undefined;
  text: string;
  isTimeout: boolean;
}

const maxSeconds = 30;

/** Runs the compiler. A caller that passes `signal` must abort it before this process ends. */
function output(compiler: string, folder: string, signal?: AbortSignal, locale = 'en'): Promise<Output> {
  // For one small file, more threads and frequent garbage collections only take processor time from the suite.
  const args = ['-p', folder, '--pretty', 'false', '--listFiles', '--singleThreaded', '--locale', locale];
  const options = {
    cwd: folder,
    env: { ...process.env, GOGC: 'off', GOMEMLIMIT: '256MiB' },
    timeout: maxSeconds * 1000,
    // A busy compiler survives SIGTERM.
    killSignal: 'SIGKILL' as const,
    signal,
    maxBuffer: 16 * 2 ** 20,
  };
  return new Promise((resolve) => {
    const child = execFile(compiler, args, options, (error, stdout, stderr) => {
      // After an abort, `execFile` ignores `killSignal`.
      child.kill('SIGKILL');
      release?.();
      const code = error === null ? 0 : typeof error.code === 'number' ? error.code : undefined;
      const text = code === undefined ? `${error?.message}` : `${stdout}${stderr}`;
      resolve({ code, text, isTimeout: error?.killed === true });
    });
    const release = signal ? undefined : killWithParent(child);
  });
}

/** Returns the submission and the files that it imports from its folder. The compiler prints each path in a line. */
function listOwnFiles(printed: string, file: string): string[] {
  const paths = printed
    .split(/\r?\n/)
    .filter(isAbsolute)
    .map((path) => resolve(path));
  return paths.filter(
    (path) =>
      path.startsWith(dirname(file) + sep) && !isFrameworkFile(path) && !path.endsWith('.d.ts') && existsSync(path),
  );
}

/** Adds the messages of a second run of the compiler, because our advice depends on its English messages. */
function addJapanese(found: Diagnostic[], japanese: Output): Diagnostic[] {
  const idOf = ({ path, line, column, code }: Diagnostic): string => [path, line, column, code].join();
  const translated = Map.groupBy(parseDiagnostics(japanese.text), idOf);
  return found.map((each) => ({ ...each, japanese: translated.get(idOf(each))?.shift() }));
}

async function read(
  found: Diagnostic[],
  ownFiles: readonly string[],
  folder: string,
  file: string,
  compile: Compile,
): Promise<TypeCheckResult> {
  const placeOf = ({ path }: Diagnostic): string => resolve(folder, path);
  const sourceOf = (each: Diagnostic): string => decodeUnicode(readFileSync(placeOf(each)));
  const own = found.filter((each) => !isFrameworkFile(placeOf(each)));
  const explain = (each: Diagnostic): ExplainedDiagnostic => ({
    ...each,
    path: nameOf(placeOf(each), file),
    explanation: explainDiagnostic(each, sourceOf(each)),
  });
  // The parsers load only now, while the tests run in another process.
  const { addHabits } = await import('../habits/find-habits.ts');
  const sources = new Map(ownFiles.map((path) => [nameOf(path, file), decodeUnicode(readFileSync(path))]));
  return toCheckResult(
    await addHabits(helpfulErrors(own, sourceOf).map(explain), { sources, strip: stripTypes, compile }),
  );
}

/** Compiles texts in a temporary folder. */
export function compileCopies(
  compiler: string,
  imports: readonly string[],
  files: ReadonlyMap<string, string>,
  options?: object,
  signal?: AbortSignal,
): Promise<Diagnostic[]> {
  const config = JSON.stringify(configFor([...files.keys()], imports, options));
  return inFolder(new Map(files).set('tsconfig.json', config), async (folder) =>
    parseDiagnostics((await output(compiler, folder, signal)).text),
  );
}

/** Writes the files into a temporary folder, which exists until `use` has finished. */
async function inFolder<Result>(
  files: ReadonlyMap<string, string>,
  use: (folder: string) => Promise<Result>,
): Promise<Result> {
  using folder = createTempFolder('weekend-');
  for (const [name, text] of files) {
    mkdirSync(dirname(join(folder.path, name)), { recursive: true });
    writeFileSync(join(folder.path, name), text);
  }
  return await use(folder.path);
}

const nameOf = (where: string, file: string): string =>
  where.startsWith(dirname(file) + sep) ? where.slice(dirname(file).length + 1).replaceAll(sep, '/') : basename(where);
