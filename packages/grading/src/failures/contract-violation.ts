/**
 * Describes mistakes that any stage can contain, such as a `Set` in the state. Other packages report some of them as an error whose
 * only information is its message, because a sandbox passes on nothing else. This file recognises those messages.
 */
import { ContractViolation } from '@weekend/protocol';
import { type CheckFailed, createCheck, createFailure } from '../check.ts';
import { failureDetails } from '../run.ts';
import type { RuleViolation } from '../suite.ts';
import { contract } from '../texts/contract.en.ts';

export const contractFailure = createFailure({ mistakes: contract });

export const checkContract: ReturnType<typeof createCheck<{ mistakes: typeof contract }>> = createCheck({
  mistakes: contract,
});

const messages: readonly (readonly [RegExp, (first: string, second: string) => CheckFailed])[] = [
  [
    /(\S+) and (\S+) are one and the same object/,
    (first, second) => contractFailure('stored-twice', { first, second }),
  ],
  [/must be plain data: (\S+)/, (path) => contractFailure('not-plain-data', { path })],
  [/deterministic: .*, (\S+) differed$/, (field) => contractFailure('not-deterministic', { field, places: [] })],
  [
    /deterministic|did something else|has changed between two/,
    () => contractFailure('not-deterministic', { field: '', places: [] }),
  ],
  [/(\w+) returned a promise/, (handler) => contractFailure('async-handler', { handler })],
  [
    /(\w+) returned (.+): a handler returns nothing/,
    (handler, value) => contractFailure('returned-value', { handler, value }),
  ],
  [/more than (\d+) effects/, (most) => contractFailure('too-many-effects', { most: Number(most) })],
  [/too much data/, () => contractFailure('too-much-data')],
];

/** Returns `undefined` for an error that breaks no contract. */
export function describeContractViolation(error: Error): Omit<RuleViolation, 'story'> | undefined {
  if (!(error instanceof ContractViolation)) return undefined;
  for (const [pattern, describe] of messages) {
    const [found, first = '', second = ''] = pattern.exec(error.message) ?? [];
    if (found !== undefined) return failureDetails(describe(first, second));
  }
  return { rule: 'The contract of a protocol', message: error.message };
}
