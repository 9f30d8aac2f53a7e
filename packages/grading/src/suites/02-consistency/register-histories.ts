/** Histories of one register: functions to write, create and format them. */

import {
  type History as Judged,
  type RegisterInput as JudgedInput,
  type Value as JudgedValue,
  registerModel,
} from '@weekend/checkers';
import type { History, Operation, RegisterInput } from '@weekend/consistency';
import type { Random } from '@weekend/simulator';
import type { Bar } from '../../failures/failing-input.ts';
import { maxEventLines, shortenTrace } from '../../failures/shorten-trace.ts';
import { findMistake } from '../../find-mistake.ts';
import type { RuleViolation } from '../../suite.ts';
import { event } from './check.ts';

const completed = (process: string, input: RegisterInput, call: number, at: number, output: Value): Operation => ({
  process,
  input,
  call,
  completion: { kind: 'ok', at, output },
});

export const write = (process: string, value: string | number, call: number, at: number): Operation =>
  completed(process, { kind: 'write', value }, call, at, null);

export const read = (process: string, value: string | number | null, call: number, at: number): Operation =>
  completed(process, { kind: 'read' }, call, at, value);

export const cas = (
  process: string,
  from: string | number | null,
  to: string | number,
  call: number,
  at: number,
  sets = true,
): Operation => completed(process, { kind: 'cas', from, to }, call, at, sets);

export const unknown = (operation: Operation): Operation => ({ ...operation, completion: { kind: 'info' } });

export const failed = (operation: Operation): Operation => ({ ...operation, completion: { kind: 'fail' } });

/** A time at which a 32-bit integer overflows, in milliseconds since 1970. */
const overflow = 791 * 2 ** 31;

/**
 * Returns the same history with the times of a real clock: large, with fractions, and both before and after a 32-bit
 * integer overflows.
 */
export const withRealTimes = (history: History): History =>
  history.map(({ call, completion, ...operation }) => ({
    ...operation,
    call: realTime(call),
    completion: completion.kind === 'ok' ? { ...completion, at: realTime(completion.at) } : completion,
  }));

const realTime = (time: number): number => overflow + time / 8 - 1;

/**
 * Returns the same history with its operations in another order, because their order in the list means nothing. The clients get
 * numbers instead of names.
 */
export function shuffled(random: Random, history: History): History {
  const names = [...new Set(history.map(({ process }) => process))];
  const numbered = history.map((operation) => ({ ...operation, process: names.indexOf(operation.process) }));
  const places = new Map(numbered.map((operation) => [operation, random.below(1e6)]));
  return numbered.toSorted((a, b) => (places.get(a) ?? 0) - (places.get(b) ?? 0));
}

/** The values that a register of this stage can store. The checkers also support bigint. */
type Value = Exclude<JudgedValue, bigint>;

/** Converts a history of this stage to the type of the checkers. Both types describe the same data. */
export const toCheckerHistory = (history: History): Judged<JudgedInput, JudgedValue> => history;

/** Runs checks that put the failing history into `shown`. The report has its operations, sorted by call. */
export function findHistoryMistake(run: (shown: Operation[]) => void): RuleViolation | undefined {
  const shown: Operation[] = [];
  const broken = findMistake(() => run(shown));
  shown.sort((a, b) => a.call - b.call);
  return (
    broken && {
      ...broken,
      story: shown.map(formatOperation),
      events: shortenTrace(shown.map(describeOperation), 14).map((text) => ({ text })),
      ...(shown.length > 0 &&
        shown.length <= maxEventLines && { input: { kind: 'timeline', subject: 'operation', bars: shown.map(barOf) } }),
    }
  );
}

function describeOperation({ process, input, call, completion }: Operation): string {
  const operation =
    input.kind === 'cas'
      ? `cas(from ${JSON.stringify(input.from)}, to ${JSON.stringify(input.to)})`
      : `\`${formatInput(input)}\``;
  if (completion.kind !== 'ok')
    return event(completion.kind === 'fail' ? 'history-fail' : 'history-info', { process, call, operation });
  const values = { process, call, at: completion.at, operation, output: JSON.stringify(completion.output) };
  if (input.kind === 'write') return event('history-write', { ...values, value: JSON.stringify(input.value) });
  return input.kind === 'read' ? event('history-read', values) : event('history-cas', values);
}

/** Returns the short notation, for example `p1 [0, 3] write "a"`. */
function formatOperation(operation: Operation): string {
  const { process, call, completion } = operation;
  return `${process} [${call}, ${completion.kind === 'ok' ? completion.at : '…'}] ${formatCall(operation)}`;
}

const barOf = (operation: Operation): Bar => ({
  label: `${operation.process} ${formatCall(operation)}`,
  from: operation.call,
  ...(operation.completion.kind === 'ok' && { to: operation.completion.at }),
});

function formatCall({ input, completion }: Operation): string {
  if (completion.kind !== 'ok') return `${formatInput(input)} (${completion.kind})`;
  return `${formatInput(input)}${input.kind === 'write' ? '' : ` → ${JSON.stringify(completion.output)}`}`;
}

function formatInput(input: RegisterInput): string {
  switch (input.kind) {
    case 'read':
      return 'read';
    case 'write':
      return `write ${JSON.stringify(input.value)}`;
    case 'cas':
      return `cas ${JSON.stringify(input.from)} ${JSON.stringify(input.to)}`;
    default:
      return input satisfies never;
  }
}

export interface HistoryOptions {
  processes: number;
  operations: number;
  /** If true, no value is written twice, there is no `cas`, and every operation has the outcome `ok`. */
  isPlain: boolean;
  /** If true, every operation has the outcome `ok`. */
  isCertain?: true;
}

/** Creates the history of a correct register. In most cases, then changes a few results, so that the history can be incorrect. */
export function randomHistory(random: Random, options: HistoryOptions): History {
  const { processes, operations, isPlain } = options;
  const clocks = Array.from({ length: processes }, () => random.below(4));
  const drafts = Array.from({ length: operations }, (_, nth): Draft => {
    const process = random.below(processes);
    const call = (clocks[process] as number) + 1 + random.below(2);
    const at = call + random.below(6);
    clocks[process] = at;
    const effect = call + (at - call) * (random.below(100) / 99);
    return {
      process: `p${process + 1}`,
      call,
      at,
      effect,
      input: drawInput(random, nth, isPlain),
      kind: 'ok',
      output: null,
    };
  });
  setResults(random, drafts, isPlain || options.isCertain === true);
  if (random.happens(0.6)) changeResults(random, drafts);
  return renamed(drafts);
}

/** Calculates the results that a correct register returns, in the order in which the operations take effect. */
function setResults(random: Random, drafts: readonly Draft[], isCertain: boolean): void {
  for (const draft of drafts) {
    if (isCertain || !random.happens(0.2)) continue;
    draft.kind = random.pick(['info', 'info', 'fail']);
    // An operation without a result can take effect long after its call.
    if (draft.kind === 'info' && random.happens(0.5)) draft.effect += random.below(20);
  }
  let value: Value = null;
  for (const draft of [...drafts].sort((a, b) => a.effect - b.effect)) {
    const happens = draft.kind === 'ok' || (draft.kind === 'info' && random.happens(0.5));
    if (!happens) continue;
    draft.output = resultOf(value, draft.input);
    value = (registerModel.step(value, draft.input, draft.output) ?? null) as Value;
  }
}

function resultOf(value: Value, input: RegisterInput): Value {
  if (input.kind === 'write') return null;
  return input.kind === 'read' ? value : value === input.from;
}

interface Draft {
  process: string;
  call: number;
  at: number;
  effect: number;
  input: RegisterInput;
  kind: Operation['completion']['kind'];
  output: string | number | boolean | null;
}

/** The values to write. Two of them look the same as text, and one looks like a missing value. */
const values = ['a', 1, '1', 'null'];

function drawInput(random: Random, nth: number, isPlain: boolean): RegisterInput {
  const chance = random.below(10);
  if (chance < 5) return { kind: 'read' };
  const value = isPlain ? plainValue(nth) : random.pick(values);
  if (isPlain || chance < 8) return { kind: 'write', value };
  return { kind: 'cas', from: random.pick([...values, null]), to: value };
}

/** Returns a different value for each number: 0, '0', 1, '1' and so on. */
const plainValue = (nth: number): string | number => (nth % 2 === 0 ? nth / 2 : `${(nth - 1) / 2}`);

function changeResults(random: Random, drafts: readonly Draft[]): void {
  const written = drafts.flatMap(({ input }) =>
    input.kind === 'read' ? [] : [input.kind === 'cas' ? input.to : input.value],
  );
  const reads = drafts.filter(({ input, kind }) => input.kind === 'read' && kind === 'ok');
  for (const draft of reads) if (random.happens(0.5)) draft.output = random.pick([null, ...written]);
  for (const draft of drafts) if (draft.input.kind === 'cas' && random.happens(0.2)) draft.output = !draft.output;
}

/** A process that received no result continues under another name, because its operation can still take effect. */
function renamed(drafts: readonly Draft[]): Operation[] {
  const generation = new Map<string, number>();
  return drafts.map(({ process, call, at, input, kind, output }) => {
    const age = generation.get(process) ?? 0;
    if (kind === 'info') generation.set(process, age + 1);
    const name = age === 0 ? process : `${process}${"'".repeat(age)}`;
    return { process: name, input, call, completion: kind === 'ok' ? { kind, at, output } : { kind } };
  });
}
