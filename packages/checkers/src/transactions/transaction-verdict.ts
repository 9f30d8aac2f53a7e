/** The levels and verdicts of `judgeTransactions`. */
import type { Anomaly } from './direct-anomalies.ts';

export const isolationLevels = ['strict-serializable', 'serializable'] as const;
export type IsolationLevel = (typeof isolationLevels)[number];

export type TransactionVerdict =
  | { readonly kind: 'ok' }
  | { readonly kind: 'illegal'; readonly anomalies: readonly Anomaly[] }
  /** No anomaly was found, but it was not proved that the history is correct. */
  | { readonly kind: 'unknown'; readonly words: string };
