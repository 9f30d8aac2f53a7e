/** Reports a mistake in the student's code. A scenario or a random run throws `CheckFailed` and ends there. */
import type { RecordedCall } from '@weekend/protocol';
import { callsOfRun } from '@weekend/protocol/execution';
import { formatMistake, type Mistake, type MistakeTexts } from './texts/texts.ts';

/** Replaces the milestone's rule or hint in a report if they do not fit the mistake. */
interface Overrides {
  rule?: string | undefined;
  hint?: string | undefined;
}

export class CheckFailed extends Error {
  override name = 'CheckFailed';
  readonly rule: string | undefined;
  /** The mistake as data, for texts in other languages. */
  readonly mistake: Mistake | undefined;
  readonly hint: string | undefined;
  readonly calls: readonly RecordedCall[] | undefined = callsOfRun();
  /** The event of the scenario that broke the rule, if it is not the node's last one. */
  event: object | undefined;

  constructor(message: string, { rule, hint }: Overrides = {}, mistake?: Mistake) {
    super(message);
    this.rule = rule;
    this.hint = hint;
    this.mistake = mistake;
  }

  /** Names the event that broke the rule: `throw failure(…).at(event)`. */
  at(event: object): this {
    this.event = event;
    return this;
  }
}

/**
 * Throws the mistake `id` unless `holds`: `check(isLeader(n1), 'majority-ignored', { node: 'n1', votes: 3
 * })`. Each stage exports its own `check` from `NAME/check.ts `, with types for the ids and values of the stage's mistakes.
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
export function createFailure<Texts extends { mistakes: MistakeTexts }>(english: Texts): CreateFailure<Texts> {
  const mistakes: MistakeTexts = english.mistakes;
  return (id, ...[values = {}]) => {
    const text = mistakes[id as string]?.(values as never);
    if (!text) throw new Error(`Cannot report the mistake ${String(id)}: the English catalogue does not have it`);
    return new CheckFailed(formatMistake(text, 'en'), text, { id: id as string, values });
  };
}

export function createCheck<Texts extends { mistakes: MistakeTexts }>(english: Texts): Check<Texts> {
  const failure = createFailure(english);
  return (holds, id, ...values) => {
    if (!holds) throw failure(id, ...values);
  };
}
