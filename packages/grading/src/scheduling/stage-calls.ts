/** Calls a student's functions, checks the types of their results, and records the calls for the report. */

import { copyPlainData, findDifference } from '@weekend/protocol';
import { startRun } from '@weekend/protocol/execution';
import type { CommitMode, Machine, Placement, Scheduling, Task } from '@weekend/scheduling';
import { Random } from '@weekend/simulator';
import { findMistake } from '../find-mistake.ts';
import { StageError } from '../stage-errors.ts';
import type { EventLine, RandomOptions, RuleViolation } from '../suite.ts';
import { check, event } from './check.ts';
import { describeMachine, describeTask } from './describe-input.ts';
import { formatMachine, formatTask, formatValue, isPlacement } from './format-values.ts';
import { hasResultType, type ResultType } from './result-types.ts';

export class StageCalls {
  readonly story: string[] = [];
  /** The last call in sentences. The calls of `nextTask` and `probe` are all kept, because a mistake can span several. */
  events: EventLine[] = [];
  readonly #stage: Scheduling;
  /** For each machine and task, the last text that described it in the report. */
  readonly #shown = new Map<string, string>();

  constructor(stage: Scheduling) {
    this.#stage = stage;
  }

  fits = (machine: Machine, task: Task): boolean =>
    this.#ask('fits', 'boolean', { machine, task }, (own) => this.#stage.fits(own.machine, own.task));

  score = (machine: Machine, task: Task): number =>
    this.#ask('score', 'number', { machine, task }, (own) => this.#stage.score(own.machine, own.task));

  select = (machines: readonly Machine[], task: Task, limit: number): string | undefined =>
    this.#ask('select', 'machine', { machines, task, limit }, (own) =>
      this.#stage.select(own.machines, own.task, own.limit),
    );

  preempt = (machine: Machine, task: Task): string[] | undefined =>
    this.#ask('preempt', 'ids', { machine, task }, (own) => this.#stage.preempt(own.machine, own.task));

  probe = (draws: readonly number[], tasks: number): number[] =>
    this.#ask('probe', 'workers', { draws, tasks }, (own) => this.#stage.probe(own.draws, own.tasks));

  place = (workers: readonly number[], queueLengths: readonly number[], tasks: number): number[] =>
    this.#ask('place', 'workers', { workers, queueLengths, tasks }, (own) =>
      this.#stage.place(own.workers, own.queueLengths, own.tasks),
    );

  /** Calls `schedule`, which updates `machines`. */
  schedule = (machines: readonly Machine[], queue: readonly Task[], limit: number): Placement[] =>
    this.#ask(
      'schedule',
      'placements',
      { queue, limit },
      (own) => this.#stage.schedule(machines, own.queue, own.limit),
      {
        machines,
      },
    );

  /** Calls `finish`, which updates `machine`. */
  finish = (machine: Machine, taskId: string): void => {
    this.#call('finish', { machine, taskId }, () => this.#stage.finish(machine, taskId));
  };

  /** Calls `commit`, which updates `cell`. */
  commit = (cell: Record<string, Machine>, plan: readonly Placement[], mode: CommitMode): Placement[] =>
    this.#ask('commit', 'placements', { plan, mode }, (own) => this.#stage.commit(cell, own.plan, own.mode), { cell });

  /** Calls `nextTask`, which updates `reservations`. */
  nextTask = (reservations: string[], requestTask: (job: string) => string | undefined): string | undefined => {
    const result = this.#call('nextTask', { reservations }, () => this.#stage.nextTask(reservations, requestTask));
    return this.#checked('nextTask', 'task', result);
  };

  addEvent(...texts: string[]): void {
    this.events.push(...texts.map((text) => ({ text })));
  }

  /** `given`: the arguments that the function must not change. `updated`: those that it may. */
  #ask<Given extends object, Result>(
    name: string,
    type: ResultType,
    given: Given,
    call: (own: Given) => Result,
    updated: object = {},
  ): Result {
    const own = copyPlainData(given);
    const result = this.#call(name, { ...updated, ...given }, () => call(own));
    const changed = Object.keys(given).find((key) =>
      findDifference(given[key as keyof Given], own[key as keyof Given], key),
    );
    check(changed === undefined, 'changed-argument', {
      call: name,
      argument: changed ?? '',
      isOnlySorted: changed !== undefined && name === 'preempt' && isPermutation(given, own),
    });
    return this.#checked(name, type, result);
  }

  #call<Result>(name: string, args: object, call: () => Result): Result {
    if (name !== 'nextTask' && name !== 'probe') this.events = [];
    for (const arg of Object.values(args)) this.#show(name, arg);
    const named = Object.entries(args).filter(([key]) => key !== 'cell');
    this.addEvent(
      event('scheduler-called', {
        call: name,
        args: named.map(([key, value]) => `${key} = ${inWords(value)}`).join(', '),
      }),
    );
    const line = `${name}(${Object.entries(args).map(formatArgument).join(', ')})`;
    try {
      const result = call();
      this.story.push(name === 'finish' ? line : `${line} → ${formatValue(result)}`);
      if (name !== 'finish') this.addEvent(event('scheduler-returns', { result: inWords(result) }));
      return result;
    } catch (error) {
      throw new StageError(error, { story: [...this.story, line], events: this.events });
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
      for (const task of value.tasks) this.#tell(task.id, formatTask(task));
      this.#tell(value.id, formatMachine(value));
      this.addEvent(...describeMachine(call, value));
    } else if (isTask(value)) {
      this.#tell(value.id, formatTask(value));
      this.addEvent(describeTask(call, value));
    } else if (typeof value === 'object' && value !== null)
      for (const item of Object.values(value)) this.#show(call, item);
  }

  #tell(id: string, line: string): void {
    if (this.#shown.get(id) === line) return;
    this.#shown.set(id, line);
    this.story.push(line);
  }
}

const formatArgument = ([name, value]: [string, unknown]): string => (name === 'cell' ? name : formatValue(value));

const inWords = (value: unknown): string =>
  formatValue(value).replaceAll(/([\w-]+)@(\w+)/g, (_, task, machine) => event('placement-of', { task, machine }));

const isMachine = (value: unknown): value is Machine =>
  typeof value === 'object' && value !== null && 'freeCpu' in value && 'tasks' in value;

const isTask = (value: unknown): value is Task => typeof value === 'object' && value !== null && 'affinities' in value;

/** Runs `act`, which throws `CheckFailed` at the first mistake. */
export function runCalls(stage: Scheduling, act: (calls: StageCalls) => void): RuleViolation | undefined {
  startRun();
  const calls = new StageCalls(stage);
  const violation = findMistake(() => act(calls), calls.story);
  return violation && { ...violation, events: calls.events };
}

/** Runs the examples one after another. Each has its own trace. */
export function runExamples(
  stage: Scheduling,
  examples: readonly ((calls: StageCalls) => void)[],
): RuleViolation | undefined {
  for (const example of examples) {
    const violation = runCalls(stage, example);
    if (violation) return violation;
  }
  return undefined;
}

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
    const violation = runCalls(stage, (calls) => act(calls, random, size));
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
