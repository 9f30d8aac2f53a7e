/**
 * Convergence, the guarantee of eventual consistency (Vogels, "Eventually consistent", CACM 52(1), 2009): after the
 * last write has reached all replicas, all reads of a key return the same value, and this value was written.
 *
 * The history does not show when the last write has reached all replicas, so the caller passes this time. Takes O(n).
 * Does not check earlier reads, and accepts any of the written values as the final one.
 */

import { formatOperation } from '../display/format.ts';
import { formatValue } from '../display/format-value.ts';
import { type History, type Operation, output } from '../history.ts';
import { type Identity, identity } from '../identity.ts';
import type { Access, Model } from '../models/model.ts';
import { texts } from '../texts/texts.ts';
import { illegal, notApplicable, ok, type Verdict } from '../verdict.ts';

/** Checks the reads that are called at `quietSince` or later, when the last write should have reached all replicas. */
export function convergent<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  quietSince: number,
): Verdict {
  const keys = new Map<string, Key>();
  for (const [index, operation] of history.entries()) {
    if (operation.completion.kind === 'fail') continue;
    const access = model.access?.(operation.input, output(operation));
    if (access === undefined) return notApplicable(texts.notPlain(index, formatValue(operation.input), model.name));
    if (access.kind === 'write' && operation.call >= quietSince)
      return notApplicable(texts.writesLate(index, operation.call, quietSince));
    note(keys, access, operation, index, quietSince);
  }
  const allKeys = [...keys.values()];
  const reads = allKeys.reduce((sum, { lateReads }) => sum + lateReads.length, 0);
  if (reads === 0) return notApplicable(texts.noLateReads(quietSince));
  const initial = identity(model.initial);
  for (const key of allKeys) {
    const violation = findViolation(key, initial);
    if (violation === undefined) continue;
    return illegal(reads, () => ({
      rule: 'convergence',
      operations: violation.reads,
      words: [
        `${violation.why}:`,
        ...violation.reads.map((index) => `  ${formatOperation(history, model, index)}`),
      ].join('\n'),
    }));
  }
  return ok(reads);
}

interface Key {
  /** The possible final values of a key, without the initial one. */
  written: Set<Identity>;
  /** Whether at least one write to the key certainly happened. */
  isWritten: boolean;
  lateReads: { index: number; value: Identity }[];
}

function note(
  keys: Map<string, Key>,
  { key, kind, value }: Access,
  operation: Operation<unknown, unknown>,
  index: number,
  quietSince: number,
): void {
  let keyState = keys.get(key);
  if (keyState === undefined) keys.set(key, (keyState = { written: new Set(), isWritten: false, lateReads: [] }));
  const isDone = operation.completion.kind === 'ok';
  if (kind === 'write') {
    keyState.written.add(identity(value));
    keyState.isWritten ||= isDone;
  } else if (isDone && operation.call >= quietSince) keyState.lateReads.push({ index, value: identity(value) });
}

function findViolation(
  { written, isWritten, lateReads }: Key,
  initial: Identity,
): { why: string; reads: number[] } | undefined {
  const [first] = lateReads;
  if (first === undefined) return undefined;
  const other = lateReads.find(({ value }) => value !== first.value);
  if (other !== undefined) return { why: texts.stillDifferent, reads: [first.index, other.index] };
  const isPossible = written.has(first.value) || (first.value === initial && !isWritten);
  return isPossible ? undefined : { why: texts.neverWritten, reads: [first.index] };
}
