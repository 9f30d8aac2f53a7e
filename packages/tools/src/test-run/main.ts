/** Runs `npm test`: all steps, even after a failure. The last line contains the totals. */
import { Command, Option } from 'commander';
import { requirements } from './requirements.ts';
import { failIfSkipped, formatSummary, type Result } from './results.ts';
import { runStep } from './run-step.ts';
import { planSteps, type Step } from './steps.ts';

const options = new Command('npm test --')
  .option('--all', 'adds the system tests: processes, Docker, the browser, and all mutants')
  .addOption(new Option('--rest', 'runs only what a quick run with nothing but Node.js leaves out').conflicts('all'))
  .option('--no-skips', 'counts a skipped test as a failure')
  .showHelpAfterError()
  .parse()
  .opts<{ all?: true; rest?: true; skips: boolean }>();

const scope = (options.all && 'all') ?? (options.rest && 'rest') ?? 'quick';
const causes = new Map(requirements.filter(({ isMet }) => !isMet()).map(({ tag, cause }) => [tag, cause]));

console.log(`Running the ${scope === 'quick' ? 'quick' : 'long'} tests. Their complete output goes to .results/.`);
const results = (await Promise.all(planSteps(scope).map(runInOrder))).flat();
console.log(scope === 'quick' ? '\nNot run: the system tests. `npm test -- --all` adds them.' : '');
console.log(formatSummary(results));
process.exitCode = results.some(isFailed) ? 1 : 0;

async function runInOrder(steps: readonly Step[]): Promise<Result[]> {
  const all: Result[] = [];
  for (const step of steps) {
    const start = performance.now();
    const ofStep = (await runStep(step, causes)).map((result) => (options.skips ? result : failIfSkipped(result)));
    console.log(
      `${ofStep.some(isFailed) ? '✘' : '✔'} ${step.name} (${Math.round((performance.now() - start) / 1000)} s)`,
    );
    all.push(...ofStep);
  }
  return all;
}

function isFailed({ kind }: Result): boolean {
  return kind === 'failed';
}
