/** Runs the options `--test` and `--inspect` of `weekend replay`. They print to stderr, so that `--json` stays valid. */
import { t } from '@weekend/messages/t';
import { inspectFailure } from '@weekend/runner/debug/debug-submission';
import type { GradeRequest } from '@weekend/runner/grade/grade-submission';
import { UserError } from '@weekend/system/errors';
import { formatPath } from '@weekend/system/terminal/command-line';
import { wrapText } from '@weekend/system/terminal/text';
import type { Result } from '@weekend/workshop/grade';
import type { Stage } from '@weekend/workshop/stages';
import { exportTest } from './export-test.ts';

export interface DebugOptions {
  /** The path of the test to write. */
  test?: string;
  /** Waits for a debugger. */
  inspect?: boolean;
  inspectPort?: number;
}

const maxPort = 65_535;

/** Throws if an option cannot work, before any test runs. */
export function checkDebugOptions(stage: Stage, { test: file, inspectPort: port = 0 }: DebugOptions): void {
  if (port > maxPort) throw new UserError(t('inspect-no-port', { port }));
  if (file === undefined) return;
  if (!stage.hasNodeHandlers) throw new UserError(t('test-no-handlers', { file, stage: stage.name }));
  if (!file.endsWith('.test.ts')) throw new UserError(t('test-wrong-name', { file }));
}

export async function debugFailure(
  graded: GradeRequest,
  first: Result | undefined,
  options: DebugOptions,
): Promise<void> {
  if (!first?.failure) throw new UserError(t('debug-no-failure'));
  const { failure } = first;
  const request = { ...graded, milestone: first.id };
  const { test: file, inspect, inspectPort: port = 9229 } = options;
  if (file !== undefined) {
    await exportTest(request, failure, file);
    announce(t('test-written'), `npx vitest run ${formatPath(file)}`);
  }
  if (!inspect) return;
  // A failure without recorded lines, such as an endless loop, cannot be reduced to one run.
  const wholeMilestone = !failure.executed?.length;
  const onListening = (url: string): void =>
    announce(`${t(wholeMilestone ? 'inspect-milestone' : 'inspect-run')} ${t('inspect-waiting')}`, url);
  if (!(await inspectFailure(request, { port, wholeMilestone }, onListening)))
    throw new UserError(t('inspect-no-port', { port }));
}

function announce(text: string, toCopy: string): void {
  process.stderr.write(`\n${wrapText(text).join('\n')}\n  ${toCopy}\n`);
}
