/** Runs `npm test`: all steps, even after a failure. The last line contains the totals. */
import '../../../cli/bootstrap/print-user-errors.js';
import { Command, Option } from 'commander';
import { findChange, isSelected } from './affected.ts';
import { failUntestedNames, findFailedNames, formatRepeatCommand, namesOfStep, narrowStep } from './repeat.ts';
import { requirements } from './requirements.ts';
import { failIfSkipped, formatSlowest, formatSummary, type Result } from './results.ts';
import { runStep, type StepReport } from './run-step.ts';
import { longParts, type Part, planSteps, type Step } from './steps.ts';
import type { TagFilter, Tier } from './tags.ts';
import { findTestFiles } from './test-files.ts';

interface Options {
  all?: true;
  rest?: true | Part[];
  changed?: string;
  only?: string[];
  release: boolean;
  onlyRelease?: true;
  houseRules?: true;
  skips: boolean;
  maySkip?: string[];
}

const command: Command = new Command('npm test --')
  .option('--all', 'Add the system tests: processes, Docker, the browser, and all mutants')
  .addOption(
    new Option('--changed [base]', 'Test only the packages that the changes since this branch or commit affect')
      .preset('main')
      .conflicts(['all', 'rest']),
  )
  .addOption(
    new Option(
      '--rest [parts...]',
      'Run only what a quick run with nothing but Node.js leaves out, or these parts of it',
    )
      .choices(longParts)
      .conflicts('all'),
  )
  .option('--only <names...>', 'Run only these test files or steps. A failed run prints their names')
  .option('--no-release', 'Leave out the second tier, which has most system tests')
  .addOption(new Option('--only-release', 'Leave out the first tier').conflicts('release'))
  .option('--house-rules', 'Add the house rules, such as complete Japanese and the limits on words')
  .option('--no-skips', 'Count a skipped test as a failure')
  .addOption(
    new Option('--may-skip <tags...>', 'With --no-skips: allow skipping the tests with these tags').choices(
      requirements.map(({ tag }) => tag),
    ),
  )
  .showHelpAfterError()
  .parse();
const options = command.opts<Options>();
const parts = chooseParts(options);
const isQuick = parts.join() === 'quick';
const files = options.changed === undefined ? findTestFiles() : selectFiles(options.changed);
const filter: TagFilter = { tier: chooseTier(options), hasHouseRules: options.houseRules === true };
const causes = new Map(requirements.filter(({ isMet }) => !isMet()).map(({ tag, cause }) => [tag, cause]));
const allowedCauses = options.maySkip?.flatMap((tag) => causes.get(tag) ?? []);
const plan = planSteps(parts, files, { isComplete: options.changed === undefined, filter });
const lists = options.only ? selectSteps(options.only) : plan;
const failedNames: string[] = [];

console.log(`Running the ${isQuick ? 'quick' : 'long'} tests. Their complete output goes to .results/.`);
const reports = (await Promise.all(lists.map(runInOrder))).flat();
const results = reports.flatMap((report) => report.results);
const durations = reports.flatMap((report) => report.durations);
if (durations.length > 0) console.log(`\n${formatSlowest(durations)}\n`);
if (options.only) console.log('Not run: the tests that --only does not name.');
else if (isQuick) console.log('Not run: the system tests. `npm test -- --all` adds them.');
else if (filter.tier === 'first')
  console.log('Not run: the second tier. `.ci/run --release` and `npm test -- --all` include it.');
else if (filter.tier === 'second') console.log('Not run: the first tier.');
console.log(formatSummary(results, formatRepeatCommand(process.argv.slice(2), options.only ?? [], failedNames)));
process.exitCode = results.some(isFailed) ? 1 : 0;

function chooseParts({ all, rest, changed }: Options): readonly Part[] {
  if (rest) return rest === true ? longParts : rest;
  return all || changed !== undefined ? ['quick', ...longParts] : ['quick'];
}

function chooseTier({ release, onlyRelease }: Options): Tier {
  if (onlyRelease) return 'second';
  return release ? 'both' : 'first';
}

function selectFiles(base: string): string[] {
  try {
    const change = findChange(base);
    console.log(`Affected by the changes since ${base}: ${change.affected.join(', ') || 'no package'}.`);
    return findTestFiles().filter((file) => isSelected(file, change));
  } catch (error) {
    command.error(`Cannot find the changes since ${base}: ${(error as Error).message.trim()}`);
  }
}

function selectSteps(names: readonly string[]): Step[][] {
  const known = plan.flat().flatMap(namesOfStep);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined)
    command.error(`Cannot run ${unknown}: the other options select no such test file or step.`);
  return plan.map((steps) => steps.flatMap((step) => narrowStep(step, names)));
}

async function runInOrder(steps: readonly Step[]): Promise<StepReport[]> {
  const all: StepReport[] = [];
  for (const step of steps) {
    const start = performance.now();
    const report = await runStep(step, causes, filter);
    const reported = options.skips
      ? report.results
      : report.results.map((result) => failIfSkipped(result, allowedCauses));
    const results = [...reported, ...failUntestedNames(step, options.only ?? [], { ...report, results: reported })];
    const mark = results.some(({ kind }) => kind === 'passed') ? '✔' : '–';
    console.log(
      `${results.some(isFailed) ? '✘' : mark} ${step.name} (${Math.round((performance.now() - start) / 1000)} s)`,
    );
    failedNames.push(...findFailedNames(step, results));
    all.push({ ...report, results });
  }
  return all;
}

function isFailed({ kind }: Result): boolean {
  return kind === 'failed';
}
