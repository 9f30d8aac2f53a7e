/** Decides whether two failures are the same: same rule and same mistake. The nodes, times and terms may differ. */
import type { Mistake } from '../texts/texts.ts';

export interface FailureDetails {
  rule?: string | undefined;
  hint?: string | undefined;
  message: string;
  mistake?: Mistake | undefined;
  /** The error that a handler threw. */
  error?: unknown;
}

export function failureKind({ rule, message, mistake, error }: FailureDetails): string {
  if (error !== undefined) return `threw ${message}`;
  return `${rule ?? ''} ${mistake?.id ?? message.replaceAll(/\d+/g, '#')}`;
}
