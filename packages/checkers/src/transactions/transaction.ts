/** The transactions of a history, and the models that say what their writes do. */
import type { Access } from '../models/model.ts';

export const transactionModels = ['list-append', 'rw-register'] as const;
/** What a write does: it appends to a list, or replaces the value of a register. */
export type TransactionModel = (typeof transactionModels)[number];

export interface Transaction {
  /** The line in the file, for error messages. */
  readonly line: number;
  readonly process: number | string;
  /** `info`: the outcome is unknown. */
  readonly status: 'ok' | 'info' | 'fail';
  readonly call: number;
  /** The time at which the transaction ended, or infinity if the outcome is unknown. */
  readonly end: number;
  /** All accesses in their order. Reads are left out if the status is not `ok`. */
  readonly accesses: readonly TransactionAccess[];
}

/** Its `value` is the value that was written, or the value or list that was read. */
export type TransactionAccess = Access;
