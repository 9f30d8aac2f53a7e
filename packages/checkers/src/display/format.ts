/** Formats operations and proofs as text. */

import { type History, type Operation, output } from '../history.ts';
import type { Model } from '../models/model.ts';
import { texts } from '../texts/texts.ts';
import { formatValue } from './format-value.ts';

/** Returns, for example, `process 1: write 3, from 12 to 17`. */
export function formatOperation<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  index: number,
): string {
  const operation = history[index] as Operation<Input, Output>;
  const time = model.describeTime?.(operation) ?? formatTime(operation);
  return texts.operation(operation.process, formatCall(operation, model), time);
}

/** Returns, for example, `write 3`. */
export function formatCall<State, Input, Output>(
  operation: Operation<Input, Output>,
  model: Model<State, Input, Output>,
): string {
  const answer = output(operation);
  if (model.describe !== undefined) return model.describe(operation.input, answer);
  return `${formatValue(operation.input)}${answer === undefined ? '' : ` → ${formatValue(answer)}`}`;
}

function formatTime(operation: Operation<unknown, unknown>): string {
  const { completion } = operation;
  switch (completion.kind) {
    case 'ok':
      return texts.between(operation.call, completion.at);
    case 'info':
    case 'fail':
      return texts.calledAt(operation.call, completion.kind);
    default:
      return completion satisfies never;
  }
}

/** The maximum number of operations that a proof lists. */
export const maxListedOperations = 24;

/** Explains why no order exists: a headline, then one operation per line. `rule` is the violated consistency model. */
export function formatConflict<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  operations: readonly number[],
  rule: 'linearizability' | 'sequential consistency',
): string {
  const headline = texts.noOrder(model.name, rule, history.length - operations.length);
  const lines = operations.slice(0, maxListedOperations).map((index) => `  ${formatOperation(history, model, index)}`);
  if (operations.length > maxListedOperations) lines.push(`  ${texts.more(operations.length - maxListedOperations)}`);
  return [headline, ...lines].join('\n');
}

/**
 * Why operation B comes after A. `not seen`: A comes before a read that returned B's value. `replaced`: B replaces the value
 * that A read.
 */
export type Reason = 'same process' | 'seen by' | 'not seen' | 'replaced';

/** Positions in the history, each with the reason why it comes after the previous one. */
export type FormattedChain = readonly { readonly index: number; readonly reason: Reason | undefined }[];

/** Formats the main chain of the proof, and then the chains that prove each "not seen" in it. */
export function formatChains<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  headline: string,
  chains: readonly FormattedChain[],
): string {
  const paragraphs = chains.map((chain) =>
    chain
      .flatMap(({ index, reason }) => [
        ...(reason === undefined ? [] : [`    ${texts[reason]}`]),
        `  ${formatOperation(history, model, index)}`,
      ])
      .join('\n'),
  );
  return `${headline}:\n${paragraphs.join(`\n  ${texts.whatWasKnown}\n`)}`;
}
