/** Runs one step of `npm test`. Its complete output goes to a file in `.results`. */
import { closeSync, existsSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { enableCompileCache } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { root } from '@weekend/system/paths';
import {
  type Duration,
  durationOfFile,
  type FileReport,
  findTestedFiles,
  type Result,
  resultsOfFile,
  resultsOfScript,
} from './results.ts';
import { runWithDeadline } from './run-with-deadline.ts';
import { idOfStep, type Step } from './steps.ts';
import type { TagFilter } from './tags.ts';

const temp = mkdtempSync(join(tmpdir(), 'weekend-tests-'));
process.on('exit', () => rmSync(temp, { recursive: true, force: true }));
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(130));

const env: NodeJS.ProcessEnv = {
  ...process.env,
  // The tests start hundreds of processes. With this cache, Node.js compiles each file only once.
  NODE_COMPILE_CACHE: enableCompileCache().directory,
  // The TypeScript compiler is a Go program. With this setting, it collects its garbage less often.
  GOGC: '400',
  WEEKEND_TEST_STARTER: join(temp, 'starter'),
  // Windows cannot move a folder while a process of the finished test still has a file open in it.
  ...(process.platform !== 'win32' && { WEEKEND_TEST_SPARES: join(temp, 'spares') }),
};

export interface StepReport {
  readonly results: readonly Result[];
  readonly durations: readonly Duration[];
  /** The files in which at least one test passed. */
  readonly testedFiles: readonly string[];
}

/** Resolves to the results of the step. For `causes` and `filter`, see `resultsOfFile`. */
export async function runStep(step: Step, causes: ReadonlyMap<string, string>, filter: TagFilter): Promise<StepReport> {
  const path = join(root, '.results', idOfStep(step));
  const [logFile, reportFile] = [`${path}.log`, `${path}.json`];
  mkdirSync(dirname(path), { recursive: true });
  rmSync(reportFile, { force: true });

  const log = openSync(logFile, 'w');
  const exitCode = await runWithDeadline(
    argumentsOf(step, reportFile),
    { cwd: root, env, stdio: ['ignore', log, log] },
    AbortSignal.timeout(step.maxMinutes * 60_000),
  );
  closeSync(log);
  const name = `${step.name} (${relative(root, logFile)})`;
  if (exitCode === 'timeout') {
    const lastLines = readFileSync(logFile, 'utf8').split('\n').slice(-10).join('\n');
    const reason = `This step did not end within ${step.maxMinutes} minutes. Its last output:\n${lastLines}`;
    return { results: [{ kind: 'failed', name, reason }], durations: [], testedFiles: [] };
  }

  const files: FileReport[] = existsSync(reportFile) ? JSON.parse(readFileSync(reportFile, 'utf8')).testResults : [];
  const results = files.flatMap((file) => resultsOfFile(file, causes, filter));
  if (exitCode === 0 && step.kind === 'script')
    results.push(...resultsOfScript(step.name, readFileSync(logFile, 'utf8')));
  if (exitCode !== 0 && !results.some(({ kind }) => kind === 'failed')) {
    const output = readFileSync(logFile, 'utf8');
    const reason = output.slice(Math.max(0, output.indexOf('Unhandled Errors')));
    results.push({ kind: 'failed', name, reason });
  }
  return { results, durations: files.map(durationOfFile), testedFiles: findTestedFiles(files) };
}

function argumentsOf(step: Step, reportFile: string): string[] {
  if (step.kind === 'script') return ['--run', ...step.script.split(' ')];
  const options = ['--reporter=verbose', '--reporter=json', `--outputFile=${reportFile}`];
  return [join(root, 'node_modules/vitest/vitest.mjs'), 'run', ...options, ...step.options, ...step.files];
}
