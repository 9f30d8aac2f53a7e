/** Formats a failing run call by call: the event, the lines of the call with all their values, and what the event changed. */
import type { CallValues } from '@weekend/grading/code-lines';
import { t } from '@weekend/messages/t';
import type { Shape } from '@weekend/protocol';
import { findReportedCall } from '@weekend/runner/debug/fetch-calls';
import { explainCall, nameCall } from '@weekend/runner/grade/explain-values';
import { colorize, wrapText } from '@weekend/system/terminal/text';
import { type Step, steps } from '@weekend/trace-view/text';
import type { Failure } from '@weekend/workshop/grade';
import type { Stage } from '@weekend/workshop/stages';
import { sourceLines } from './execution-lines.ts';
import { findRunFormatter } from './run-formatter.ts';
import { effectLines, formatCall, outputLines, stateLines, stepHeading } from './step-lines.ts';

/** One call, or an event in which none of the student's code ran. */
export interface Frame {
  /** Missing in a stage without events, and for the first start of a node. */
  step?: Step<Shape> | undefined;
  call?: CallValues;
  stepHeading: string[];
  callHeading: string[];
}

/** The output for a pipe has the values of this many calls. */
const maxPlainCalls = 50;

export function framesOf(stage: Stage, { trace = [], calls = [] }: Failure): Frame[] {
  const all = steps(trace, findRunFormatter(stage));
  const ofSteps = new Map(all.map((step, i) => [step.event, { step, stepHeading: stepHeading(step, i, all.length) }]));
  const ofCalls = calls.map((call, i): Frame => {
    const title = t('calls-heading', { number: i + 1, count: calls.length, call: nameCall(call) });
    const callHeading = wrapText(title, '  ').map((line) => colorize('bold', line));
    return { stepHeading: [], ...ofSteps.get(call.turn?.event ?? -1), call, callHeading };
  });
  const withCalls = new Set(ofCalls.map(({ step }) => step));
  const others = [...ofSteps.values()].flatMap((each) =>
    withCalls.has(each.step) ? [] : { ...each, callHeading: [] },
  );
  const eventOf = ({ step, call }: Frame): number => step?.event ?? call?.turn?.event ?? trace.length;
  return [...ofCalls, ...others].sort((a, b) => eventOf(a) - eventOf(b));
}

/** Of a line that ran more than `maxRuns` times, keeps the first and the last runs. */
export function callLines(call: CallValues, columns?: number, maxRuns = Number.POSITIVE_INFINITY): string[] {
  const lines = explainCall(call).map(({ runs, ...line }) => {
    if (runs.length <= maxRuns + 1) return { ...line, runs };
    const gap = t('calls-more-runs', { count: runs.length - maxRuns });
    return { ...line, runs: [...runs.slice(0, maxRuns / 2), gap, ...runs.slice(-maxRuns / 2)] };
  });
  const cut = call.isCut ? wrapText(t('calls-cut'), '        ', columns) : [];
  return [...sourceLines(lines, columns), ...cut, ...outputLines(call.printed, '        ')];
}

/** Returns why a failure has no calls, or nothing if it has some. */
export function missingCallLines({ kind, calls }: Failure): string[] {
  if (calls?.length) return [];
  return wrapText(t(!calls && (kind === 'broken' || kind === 'threw') ? 'calls-not-repeated' : 'calls-none'));
}

/** Returns all events, with the values of the last calls up to the report's. */
export function plainRunLines(stage: Stage, failure: Failure): string[] {
  const { calls = [] } = failure;
  const shown = calls.slice(0, findReportedCall(failure) + 1).slice(-maxPlainCalls);
  const lines = framesOf(stage, failure).flatMap(({ step, call, stepHeading, callHeading }, i, frames) => {
    const before = step !== frames[i - 1]?.step ? stepHeading : [];
    const after = step && step !== frames[i + 1]?.step ? [...effectLines(step), ...stateLines(step), ''] : [];
    if (call && shown.includes(call)) return [...before, ...callHeading, ...callLines(call), ...(step ? after : [''])];
    const own = step?.calls?.find(({ number }) => number === call?.number);
    const brief = own ? formatCall(own).flatMap((text) => wrapText(text, '        ')) : [];
    return [...before, ...brief, ...outputLines(own?.printed ?? [], '        '), ...after];
  });
  const count = calls.length - shown.length;
  return [...lines, ...(count > 0 ? [...wrapText(t('calls-left-out', { count })), ''] : missingCallLines(failure))];
}
