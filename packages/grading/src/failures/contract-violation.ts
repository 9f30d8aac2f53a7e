/** Describes mistakes that any stage can contain, such as a `Set` in the state. */
import { ContractViolation } from '@weekend/protocol';
import { createCheck, createFailure, isExcused } from '../check.ts';
import { failureDetails } from '../run.ts';
import type { RuleViolation } from '../suite.ts';
import { contract } from '../texts/contract.en.ts';

export const contractFailure = createFailure({ mistakes: contract }, { 'sandbox-limit': () => ({ isNote: true }) });

export const checkContract: ReturnType<typeof createCheck<{ mistakes: typeof contract }>> = createCheck({
  mistakes: contract,
});

/** Returns `undefined` for an error that breaks no contract. */
export function describeContractViolation(error: Error): Omit<RuleViolation, 'story'> | undefined {
  if (!(error instanceof ContractViolation)) return undefined;
  if (!error.mistake) return { rule: 'The contract of a protocol', message: error.message };
  const { id, values } = error.mistake;
  // Only the runner has the student's file, so it adds the suspicious lines later.
  return failureDetails(
    contractFailure(id, (id === 'not-deterministic' ? { ...values, places: [] } : values) as never),
  );
}

/** Adds a note to the running milestone: `handler` uses a value that the sandbox of `class grade` refuses. */
export function noteSandboxLimit(handler: string, path = ''): void {
  isExcused(contractFailure('sandbox-limit', { handler, path }));
}

/** Describes a message from the sandbox of `class grade` that the judge cannot accept. */
export const describeUnreadable = (detail: string): RuleViolation => ({
  ...failureDetails(contractFailure('unreadable-value', { detail })),
  story: [],
});
