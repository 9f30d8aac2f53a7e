/**
 * Linearizability (Herlihy and Wing, TOPLAS 12(3), 1990): each operation takes effect at one moment between its call
 * and its completion, and a single object that ran the operations at those moments would return the same outputs.
 *
 * It is local (Theorem 1 in the paper): a store is linearizable if and only if each key is, so keys are checked
 * separately. A key with plain reads and unique writes is checked by zones in O(n log n), all others by a search that
 * is exponential in the number of overlapping operations. The verdicts ok and illegal are exact, but depend on the
 * model: if the model accepts a wrong output, so does this check.
 */

import { formatConflict } from '../display/format.ts';
import { deadline, type History, type Operation } from '../history.ts';
import type { Model } from '../models/model.ts';
import { interleave } from '../search/interleave.ts';
import { lookahead } from '../search/lookahead.ts';
import { type Part, splitHistory } from '../search/part.ts';
import { type Search, search } from '../search/search.ts';
import { findEquivalentOperations, toSearchInput } from '../search/search-input.ts';
import { shrinkProof } from '../search/shrink-proof.ts';
import { type Budget, budgetExceeded, type Evidence, illegal, limitOf, ok, type Verdict } from '../verdict.ts';
import { realTime } from './real-time.ts';
import { uniqueRegister } from './unique-register.ts';

export function linearizable<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  budget: Budget = {},
): Verdict {
  const limit = limitOf(budget);
  const searches: PartSearch[] = [];
  for (const part of splitHistory(history, model)) {
    const small = uniqueRegister(history, model, part);
    if (small === undefined) searches.push(partSearch(history, model, part));
    else if (small.length > 0) return illegal(0, () => evidence(history, model, restricted(part, small)));
  }
  const ending = interleave(searches, limit);
  switch (ending.kind) {
    case 'ok':
      return ok(ending.steps);
    case 'illegal':
      return illegal(ending.steps, () => evidence(history, model, ending.guilty.illegalPrefix()));
    case 'steps':
    case 'memory':
      return budgetExceeded(ending.kind, ending.steps, limit);
    default:
      return ending satisfies never;
  }
}

interface PartSearch {
  search: Search;
  /**
   * Returns the part of the history up to the latest time that the failed search has reached. Operations that were
   * called after this time had no influence.
   */
  illegalPrefix(): Part;
}

function partSearch<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  part: Part,
): PartSearch {
  const numbers = toSearchInput(history, model, part);
  const { transitions, required, readOnly, calls, deadlines } = numbers;
  const order = realTime(calls, deadlines, required);
  const ahead = model.growth && lookahead(transitions, required, readOnly, calls, deadlines);
  return {
    search: search({
      ...numbers,
      isRepeatable: part.isRepeatable === true,
      order,
      twin: findEquivalentOperations(history, part, () => ''),
      urgency: deadlines,
      lookahead: ahead,
    }),
    illegalPrefix: () => prefix(history, part, Math.max(order.horizon(), ahead?.horizon() ?? Number.NEGATIVE_INFINITY)),
  };
}

function prefix(history: History<unknown, unknown>, part: Part, end: number): Part {
  const operation = (index: number) => history[index] as Operation<unknown, unknown>;
  const wasCalled = (index: number): boolean => operation(index).call <= end;
  const isDone = (index: number): boolean => deadline(operation(index)) <= end;
  const pending = part.required.filter((index) => wasCalled(index) && !isDone(index));
  return {
    required: part.required.filter(isDone),
    optional: [...part.optional.filter(wasCalled), ...pending].sort((a, b) => operation(a).call - operation(b).call),
  };
}

function restricted(part: Part, indices: readonly number[]): Part {
  return {
    required: part.required.filter((index) => indices.includes(index)),
    optional: part.optional.filter((index) => indices.includes(index)),
  };
}

function evidence<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  part: Part,
): Evidence {
  const operations = shrinkProof(history, model, part, (smaller, { steps, bytes }) => {
    const { search: trial } = partSearch(history, model, smaller);
    return { isIllegal: trial.advance(steps, bytes) === 'illegal', steps: trial.steps() };
  });
  const words = formatConflict(history, model, operations, 'linearizability');
  return { rule: 'linearizability', operations, words };
}
