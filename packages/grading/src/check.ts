/** Reports a mistake in the student's code. A scenario or a random run throws `CheckFailed` and ends there. */

import type { RecordedCall } from '@weekend/protocol';
import { callsOfRun } from '@weekend/protocol/execution';
import type { FailingInput } from './failures/failing-input.ts';
import { formatMistake, type Mistake, type MistakeTexts } from './texts/texts.ts';

/** Limits which milestones fail for a mistake. By default, each milestone that finds it fails. */
interface Scope<Milestone = string> {
  /** The only milestone that fails. For a rule that a safe design can break. */
  onlyIn?: Milestone;
  /** Whether the mistake does no harm. It then gives a note and costs no points. */
  isNote?: boolean;
}

/** The scope of each mistake of a stage, which can depend on the mistake's values. */
export type MistakeRules<Texts extends { mistakes: MistakeTexts; milestones?: object }> = {
  readonly [Id in keyof Texts['mistakes']]?: (
    ...values: Parameters<Texts['mistakes'][Id]>
  ) => Scope<keyof Texts['milestones']>;
};

/** Replaces the milestone's rule or hint in a report if they do not fit the mistake. */
interface Overrides extends Scope {
  rule?: string | undefined;
  hint?: string | undefined;
}

export class CheckFailed extends Error {
  override name = 'CheckFailed';
  readonly rule: string | undefined;
  /** The mistake as data, for texts in other languages. */
  readonly mistake: Mistake | undefined;
  readonly hint: string | undefined;
  readonly scope: Scope;
  readonly calls: readonly RecordedCall[] | undefined = callsOfRun();
  /** The event of the scenario that broke the rule, if it is not the node's last one. */
  event: object | undefined;
  /** An encoded sentence about an unusual input, without which the test passes. */
  remark: string | undefined;
  /** What a picture of the failure shows. */
  input: FailingInput | undefined;

  constructor(message: string, { rule, hint, ...scope }: Overrides = {}, mistake?: Mistake) {
    super(message);
    this.rule = rule;
    this.hint = hint;
    this.scope = scope;
    this.mistake = mistake;
  }

  /** Names the event that broke the rule, or a message of the last handler call: `throw failure(…).at(event)`. */
  at(event: object): this {
    this.event = event;
    return this;
  }

  /** Adds the data of a picture: `throw failure(…).withInput(input)`. */
  withInput(input: FailingInput | undefined): this {
    this.input = input;
    return this;
  }
}

/**
 * Throws the mistake `id` unless `holds`: `check(isLeader(n1), 'majority-ignored', { node: 'n1', votes: 3
 * })`. Each stage exports its own `check` from its `check.ts`, with types for the ids and values of the stage's mistakes.
 * It returns if the mistake is only a note, or belongs to another milestone.
 */
export type Check<Texts extends { mistakes: MistakeTexts }> = <Id extends keyof Texts['mistakes']>(
  holds: boolean,
  id: Id,
  ...values: Parameters<Texts['mistakes'][Id]>
) => asserts holds;

/** Returns the mistake `id` as an error, to throw it or to return it from an invariant. */
export type CreateFailure<Texts extends { mistakes: MistakeTexts }> = <Id extends keyof Texts['mistakes']>(
  id: Id,
  ...values: Parameters<Texts['mistakes'][Id]>
) => CheckFailed;

/** `english`: the catalogue that defines the stage's mistakes. */
export function createFailure<Texts extends { mistakes: MistakeTexts }>(
  english: Texts,
  rules: MistakeRules<Texts> = {},
): CreateFailure<Texts> {
  const mistakes: MistakeTexts = english.mistakes;
  return (id, ...[values = {}]) => {
    const text = mistakes[id as string]?.(values as never);
    if (!text) throw new Error(`Cannot report the mistake ${String(id)}: the English catalogue does not have it`);
    const scope = (rules[id] as ((values: object) => Scope) | undefined)?.(values);
    return new CheckFailed(
      formatMistake(text, 'en'),
      { rule: text.rule, hint: text.hint, ...scope },
      { id: id as string, values },
    );
  };
}

export function createCheck<Texts extends { mistakes: MistakeTexts }>(
  english: Texts,
  rules: MistakeRules<Texts> = {},
): Check<Texts> {
  const failure = createFailure(english, rules);
  return (holds, id, ...values) => {
    if (holds) return;
    const failed = failure(id, ...values);
    if (!isExcused(failed)) throw failed;
  };
}

/** A search that stopped at its budget of `states`, and the number of random `runs` that followed. */
export interface StoppedSearch {
  states: number;
  runs: number;
}

/** The milestone that is running, with its notes and its stopped searches so far. */
let running = { milestone: '', notes: [] as Mistake[], stopped: [] as StoppedSearch[] };

export const recordStoppedSearch = (search: StoppedSearch): void => void running.stopped.push(search);

export const listStoppedSearches = (): readonly StoppedSearch[] => running.stopped;

/** Returns the list that will receive the notes of this milestone. */
export function beginMilestone(milestone: string): readonly Mistake[] {
  running = { milestone, notes: [], stopped: [] };
  return running.notes;
}

/** Runs the test of another milestone with the rules of that milestone, and discards its notes. */
export async function asMilestone<Result>(milestone: string, test: () => Promise<Result>): Promise<Result> {
  const outer = running;
  beginMilestone(milestone);
  try {
    return await test();
  } finally {
    running = outer;
  }
}

/** Returns whether the running milestone continues after this mistake. Keeps the first note of each kind. */
export function isExcused({ mistake, scope: { onlyIn, isNote } }: CheckFailed): boolean {
  const { milestone, notes } = running;
  if (onlyIn !== undefined && onlyIn !== milestone) return true;
  if (isNote && mistake && !notes.some(({ id }) => id === mistake.id)) notes.push(mistake);
  return isNote === true;
}
