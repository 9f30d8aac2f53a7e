/** Runs one step of `npm test`. Its complete output goes to a file in `.results`. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import { enableCompileCache } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { root } from '@weekend/workshop/paths';
import { type Result, resultsOfFile } from './results.ts';
import type { Step } from './steps.ts';

/** The tests start hundreds of processes. With this cache, Node.js compiles each file only once. */
const env: NodeJS.ProcessEnv = { ...process.env, NODE_COMPILE_CACHE: enableCompileCache().directory };

/** Lets Node.js load the modules, as it does for users. Code that Vite has transformed runs more slowly. */
const nativeModules: readonly string[] = ['--experimental.viteModuleRunner=false', '--experimental.nodeLoader=false'];

/** Resolves to the results of the step. `causes`: see `resultsOfFile`. */
export async function runStep(step: Step, causes: ReadonlyMap<string, string>): Promise<Result[]> {
  const path = join(root, '.results', step.name.replaceAll(' ', '-'));
  const [logFile, reportFile] = [`${path}.log`, `${path}.json`];
  mkdirSync(dirname(path), { recursive: true });
  rmSync(reportFile, { force: true });

  const log = openSync(logFile, 'w');
  const child = spawn(process.execPath, argumentsOf(step, reportFile), { cwd: root, env, stdio: ['ignore', log, log] });
  closeSync(log);
  const [exitCode] = await once(child, 'exit');

  const results: Result[] = [];
  if (existsSync(reportFile))
    for (const file of JSON.parse(readFileSync(reportFile, 'utf8')).testResults)
      results.push(...resultsOfFile(file, causes));
  if (exitCode === 0) return step.kind === 'script' ? [{ kind: 'passed' }] : results;
  if (results.some(({ kind }) => kind === 'failed')) return results;
  const output = readFileSync(logFile, 'utf8');
  const reason = output.slice(Math.max(0, output.indexOf('Unhandled Errors')));
  return [...results, { kind: 'failed', name: `${step.name} (${relative(root, logFile)})`, reason }];
}

function argumentsOf(step: Step, reportFile: string): string[] {
  if (step.kind === 'script') return ['--run', ...step.script.split(' ')];
  const options = [...nativeModules, '--reporter=verbose', '--reporter=json', `--outputFile=${reportFile}`];
  return [join(root, 'node_modules/vitest/vitest.mjs'), 'run', ...options, ...step.vitestArguments];
}
