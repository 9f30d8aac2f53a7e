/** Calls a student's functions, checks the types of their results, and records the calls for the report. */

import { copyPlainData, findDifference } from '@weekend/protocol';
import { startRun } from '@weekend/protocol/execution';
import type { CommitMode, Machine, Placement, Scheduling, Task } from '@weekend/scheduling';
import { Random } from '@weekend/simulator';
import type { FailingInput } from '../../failures/failing-input.ts';
import { findMistake } from '../../find-mistake.ts';
import { StageError } from '../../stage-errors.ts';
import type { EventLine, RandomOptions, RuleViolation } from '../../suite.ts';
import { check, event } from './check.ts';
import { describeMachine, describeTask } from './describe-input.ts';
import { formatMachine, formatTask, formatValue, isPlacement, rowOf } from './format-values.ts';
import { formatArray, quote, type ResultType } from './texts/values.ts';

const hasResultType: Record<ResultType, (value: unknown) => boolean> = {
  boolean: (value) => typeof value === 'boolean',
  number: Number.isFinite,
  machine: (value) => value === undefined || typeof value === 'string',
  placements: (value) => isArrayOf(value, isPlacement),
  ids: (value) => value === undefined || isArrayOf(value, (id) => typeof id === 'string'),
  workers: (value) => isArrayOf(value, Number.isSafeInteger),
  task: (value) => value === undefined || typeof value === 'string',
};

/** Copies the array first, because `every` skips holes. */
const isArrayOf = (value: unknown, isItem: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && Array.from(value).every(isItem);

const maxRows = 10;

export class StageCalls {
  readonly story: string[] = [];
  /** The last call in sentences. The calls of `nextTask` are all kept, because a mistake can span several. */
  #events: string[] = [];
  #lastCall = '';
  /** The machines and tasks of the last call by their ids, as they were before it. */
  readonly #rows = new Map<string, ReturnType<typeof rowOf>>();
  #lastLine = '';
  /** The event in which the student's code went wrong, if it is not the last one. */
  deciding: string | undefined;
  readonly #stage: Scheduling;
  /** For each machine and task, the last text that described it in the report. */
  readonly #shown = new Map<string, string>();

  constructor(stage: Scheduling) {
    this.#stage = stage;
  }

  fits = (machine: Machine, task: Task) => this.#ask('fits', 'boolean', { machine, task });

  score = (machine: Machine, task: Task) => this.#ask('score', 'number', { machine, task });

  select = (machines: readonly Machine[], task: Task, limit: number) =>
    this.#ask('select', 'machine', { machines, task, limit });

  preempt = (machine: Machine, task: Task) => this.#ask('preempt', 'ids', { machine, task });

  probe = (draws: readonly number[], tasks: number) => this.#ask('probe', 'workers', { draws, tasks });

  place = (workers: readonly number[], queueLengths: readonly number[], tasks: number) =>
    this.#ask('place', 'workers', { workers, queueLengths, tasks });

  /** Calls `schedule`, which updates `machines`. */
  schedule = (machines: readonly Machine[], queue: readonly Task[], limit: number) =>
    this.#ask('schedule', 'placements', { queue, limit }, { machines });

  /** Calls `finish`, which updates `machine`. */
  finish = (machine: Machine, taskId: string): void =>
    this.#call('finish', { machine, taskId }, () => this.#stage.finish(machine, taskId));

  /** Calls `commit`, which updates `cell`. */
  commit = (cell: Record<string, Machine>, plan: readonly Placement[], mode: CommitMode) =>
    this.#ask('commit', 'placements', { plan, mode }, { cell });

  /** Calls `nextTask`, which updates `reservations`. */
  nextTask = (reservations: string[], requestTask: (job: string) => string | undefined): string | undefined => {
    const result = this.#call('nextTask', { reservations }, () => this.#stage.nextTask(reservations, requestTask));
    return this.#checked('nextTask', 'task', result);
  };

  addEvent(...texts: string[]): void {
    this.#events.push(...texts);
  }

  /** Returns the events of a mistake, or none if its text already has all of the input that matters. */
  events(mistake = ''): EventLine[] {
    const isAboutResult = !['changed-argument', 'wrong-tasks', 'wrong-resources'].includes(mistake);
    if (!isAboutResult || !['schedule', 'commit', 'preempt', 'nextTask'].includes(this.#lastCall)) return [];
    const marked = this.#events.findLastIndex((text) => text === (this.deciding ?? text));
    return this.#events.map((text, i) => ({ text, ...(i === marked && { role: 'deciding' }) }));
  }

  /** Returns the picture of the last call, unless it has too many machines and tasks. */
  picture({ machine, task }: { machine?: unknown; task?: unknown } = {}): { input?: FailingInput } {
    const rows = [...this.#rows.values()].map((row) => ({ ...row, isMarked: row.id === machine || row.id === task }));
    return rows.length > 0 && rows.length <= maxRows ? { input: { kind: 'machines', rows, call: this.#lastLine } } : {};
  }

  /** The function may change the arguments in `updated`, which come first. Those in `given` follow in their order. */
  #ask<Name extends keyof Scheduling>(name: Name, type: ResultType, given: Record<string, unknown>, updated = {}) {
    const own = copyPlainData(given);
    const call = (): ReturnType<Scheduling[Name]> =>
      Reflect.apply(this.#stage[name], this.#stage, Object.values({ ...updated, ...own }));
    const result = this.#call(name, { ...updated, ...given }, call);
    const argument = Object.keys(given).find((key) => findDifference(given[key], own[key], key));
    const isOnlySorted = argument !== undefined && name === 'preempt' && isPermutation(given, own);
    check(argument === undefined, 'changed-argument', { call: name, argument: argument ?? '', isOnlySorted });
    return this.#checked(name, type, result);
  }

  #call<Result>(name: string, args: object, call: () => Result): Result {
    this.#lastCall = name;
    this.deciding = undefined;
    this.#rows.clear();
    if (name !== 'nextTask') this.#events = [];
    for (const arg of Object.values(args)) this.#show(name, arg);
    const named = Object.entries(args).flatMap(([key, value]) =>
      key === 'cell' ? [] : `${key} = ${inWords(value, name)}`,
    );
    this.addEvent(event('scheduler-called', { call: name, args: named.join(', ') }));
    const line = `${name}(${Object.entries(args).map(formatArgument).join(', ')})`;
    try {
      const result = call();
      this.#lastLine = name === 'finish' ? line : `${line} → ${formatValue(result)}`;
      this.story.push(this.#lastLine);
      if (name !== 'nextTask') this.addEvent(event('scheduler-returns', { call: name, result: inWords(result, name) }));
      return result;
    } catch (error) {
      this.#lastLine = line;
      throw new StageError(error, {
        story: [...this.story, line],
        events: this.#events.map((text) => ({ text })),
        ...this.picture(),
      });
    }
  }

  #checked<Result>(call: string, type: ResultType, result: Result): Result {
    check(hasResultType[type](result), 'wrong-type', { call, type, returned: formatValue(result) });
    return result;
  }

  /** Shows machines and tasks before the call that uses them, if they have changed since they were last shown. */
  #show(call: string, value: unknown): void {
    if (Array.isArray(value)) for (const item of value) this.#show(call, item);
    else if (isPlacement(value)) this.#show(call, value.task);
    else if (isMachine(value)) {
      for (const item of [value, ...value.tasks]) this.#rows.set(item.id, rowOf(item));
      for (const task of value.tasks) this.#addIfChanged(task.id, formatTask(task));
      this.#addIfChanged(value.id, formatMachine(value));
      this.addEvent(...describeMachine(call, value));
    } else if (isTask(value)) {
      this.#rows.set(value.id, rowOf(value));
      this.#addIfChanged(value.id, formatTask(value));
      this.addEvent(describeTask(call, value));
    } else if (typeof value === 'object' && value !== null)
      for (const item of Object.values(value)) this.#show(call, item);
  }

  #addIfChanged(id: string, line: string): void {
    if (this.#shown.get(id) === line) return;
    this.#shown.set(id, line);
    this.story.push(line);
  }
}

const formatArgument = ([name, value]: [string, unknown]): string => (name === 'cell' ? name : formatValue(value));

const inWords = (value: unknown, call: string): string =>
  call === 'nextTask'
    ? formatArray((value as string[]).map(quote))
    : formatValue(value).replaceAll(/([\w-]+)@(\w+)/g, (_, task, machine) => event('placement-of', { task, machine }));

const isMachine = (value: unknown): value is Machine =>
  typeof value === 'object' && value !== null && 'freeCpu' in value && 'tasks' in value;

const isTask = (value: unknown): value is Task => typeof value === 'object' && value !== null && 'affinities' in value;

/** Runs the examples until one throws `CheckFailed`. Each has its own trace. */
export function runExamples(stage: Scheduling, examples: readonly Example[]): RuleViolation | undefined {
  for (const example of examples) {
    startRun();
    const calls = new StageCalls(stage);
    const violation = findMistake(() => example(calls), calls.story);
    if (violation)
      return { ...violation, events: calls.events(violation.mistake?.id), ...calls.picture(violation.mistake?.values) };
  }
  return undefined;
}

type Example = (calls: StageCalls) => void;

const maxSize = 6;

/** Runs one random example per seed. Begins with the smallest, so that the first failure is easy to read. */
export function runRandomExamples(
  stage: Scheduling,
  { seed: first, seeds }: RandomOptions,
  act: (calls: StageCalls, random: Random, size: number) => void,
): RuleViolation | undefined {
  const examples = Array.from({ length: seeds }, (_, i) => {
    const random = new Random(first + i, 'scheduling');
    return { seed: first + i, random, size: random.between(1, maxSize) };
  });
  for (const { seed, random, size } of examples.sort((a, b) => a.size - b.size)) {
    const violation = runExamples(stage, [(calls) => act(calls, random, size)]);
    if (violation) return { ...violation, seed };
  }
  return undefined;
}

/** Returns whether two values differ only in the order of their arrays. */
function isPermutation(one: object, other: object): boolean {
  const sorted = (_name: string, value: unknown): unknown =>
    Array.isArray(value) ? value.map((item) => JSON.stringify(item, sorted)).sort() : value;
  return JSON.stringify(one, sorted) === JSON.stringify(other, sorted);
}
