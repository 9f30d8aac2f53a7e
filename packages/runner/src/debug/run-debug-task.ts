/**
 * Runs `replay --inspect` and `replay --test` in the child process. A milestone makes thousands of calls, of which only a few
 * belong to the failing run. A first run finds their numbers, and a second run intercepts exactly these calls.
 */
import inspector from 'node:inspector';
import { pathToFileURL } from 'node:url';
import { type Milestone, runMilestoneSafely } from '@weekend/grading/milestones';
import { callsOfFailure, markedCalls, repeatFailure } from '@weekend/grading/repeat-failure';
import type { Handlers } from '@weekend/grading/stages';
import { stageExportName } from '@weekend/protocol';
import { recordCalls, startRecording } from '@weekend/protocol/execution';
import type { DebugTask } from '../isolation/events.ts';
import type { Session } from '../isolation/session.ts';
import { loadInstrumented } from '../lines/load-instrumented.ts';
import { type CapturedCall, captureCall, findExample } from './find-example.ts';

export function runDebugTask(session: Session, milestone: Milestone<Handlers>, task: DebugTask): Promise<void> {
  return task.kind === 'inspect'
    ? inspect(session, milestone, task)
    : reportExample(session, milestone, task.reference);
}

async function inspect(
  session: Session,
  milestone: Milestone<Handlers>,
  { port, wholeMilestone }: Extract<DebugTask, { kind: 'inspect' }>,
): Promise<void> {
  const { stage, randomOptions, environment } = session;
  const replay = wholeMilestone ? undefined : await prepareReplay(session, milestone);
  inspector.open(port, '127.0.0.1');
  const url = inspector.url();
  if (url === undefined) return;
  session.report({ kind: 'debugger', url });
  inspector.waitForDebugger();
  // Only the calls of the failing run reach the original file, which has the breakpoints.
  await (replay?.(() => stage) ?? runMilestoneSafely(milestone, stage, randomOptions, environment));
  inspector.close();
}

async function reportExample(session: Session, milestone: Milestone<Handlers>, referenceFile: string): Promise<void> {
  const { job, stage, randomOptions, environment } = session;
  const load = async (file: string): Promise<Handlers> =>
    (await import(pathToFileURL(file).href))[stageExportName(job.stage)];
  const reference = await load(referenceFile);
  const calls: (CapturedCall & { isMarked: boolean })[] = [];
  const replay = await prepareReplay(session, milestone);
  await replay?.((name, args, isMarked) => void calls.unshift({ ...captureCall(name, args), isMarked }));
  // Correct functions can differ from the reference too. Prefers those whose replacement makes the milestone pass.
  const causes = new Set<string>();
  for (const name of new Set(calls.map((call) => call.name))) {
    const replaced = { ...stage, [name]: reference[name] };
    if ((await runMilestoneSafely(milestone, replaced, randomOptions, environment)).kind === 'passed') causes.add(name);
  }
  const suspects = calls.filter(({ name }) => causes.size === 0 || causes.has(name));
  const marked = suspects.filter(({ isMarked }) => isMarked);
  const own = await load(job.file);
  const example = findExample(marked, own, reference) ?? findExample(suspects, own, reference);
  if (example) session.report({ kind: 'example', example });
}

/**
 * Runs the milestone again. `intercept` sees each call of the failing run, and may return another stage to run it.
 * `isMarked`: whether the call belongs to the event that the report marks.
 */
type Replay = (
  intercept: (name: string, args: unknown[], isMarked: boolean) => Handlers | undefined,
) => Promise<unknown>;

async function prepareReplay(session: Session, milestone: Milestone<Handlers>): Promise<Replay | undefined> {
  const { job, stage, randomOptions, environment } = session;
  const outcome = await runMilestoneSafely(milestone, stage, randomOptions, environment);
  const copy = session.stageOf((await loadInstrumented(job.file)).module);
  const repeated = await repeatFailure(outcome, milestone, copy, randomOptions, environment);
  if (!repeated) return undefined;
  const numbers = new Set(callsOfFailure(repeated.report).map(({ number }) => number));
  const marked = new Set(markedCalls(repeated.report).map(({ number }) => number));
  return (intercept) => {
    startRecording();
    const routed = recordCalls(copy, ({ number, name }, args) =>
      numbers.has(number) ? intercept(name, args, marked.has(number)) : undefined,
    );
    return runMilestoneSafely(milestone, routed, repeated.randomOptions, environment);
  };
}
