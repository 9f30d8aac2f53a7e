/**
 * Searches for a serial order of transactions if the order of a register's writes is unknown and the dependencies do
 * not decide.
 */

import type { Operation } from '../history.ts';
import { identity } from '../identity.ts';
import { linearizable } from '../linearizable/linearizable.ts';
import type { Model } from '../models/model.ts';
import { texts } from '../texts/texts.ts';
import type { Budget } from '../verdict.ts';
import { hasGreedyOrder } from './greedy-order.ts';
import type { Transaction, TransactionAccess } from './transaction.ts';
import type { IsolationLevel, TransactionVerdict } from './transaction-verdict.ts';

type Store = Readonly<Record<string, unknown>>;

/** A model in which a whole transaction is one operation on a whole store. */
const storeModel: Model<Store, Transaction, null> = {
  name: 'store',
  initial: {},
  step(store, { accesses }) {
    const writes: Record<string, unknown> = Object.create(null);
    const currentValue = (key: string): unknown => writes[key] ?? (Object.hasOwn(store, key) ? store[key] : null);
    for (const { kind, key, value } of accesses) {
      if (kind === 'write') writes[key] = value;
      else if (identity(currentValue(key)) !== identity(value)) return undefined;
    }
    return Object.keys(writes).length === 0 ? store : { ...store, ...writes };
  },
  readOnly: ({ accesses }) => accesses.every(({ kind }) => kind === 'read'),
  describe: ({ accesses }) => accesses.map(describeAccess).join(', '),
  describeTime: ({ input }) => texts.onLine(input.line),
};

const describeAccess = ({ kind, key, value }: TransactionAccess): string =>
  kind === 'read' ? `read ${key} → ${String(value)}` : `write ${key} ${String(value)}`;

/** The maximum number of values that the search may compare. Each step compares a whole store. */
const comparisons = 20_000_000;

/** Returns the verdict. `isCommitted`: whether a transaction took effect. */
export function searchSerialOrder(
  transactions: readonly Transaction[],
  isCommitted: (transaction: number) => boolean,
  level: IsolationLevel,
  budget: Budget,
): TransactionVerdict {
  if (hasGreedyOrder(transactions.filter((_, index) => isCommitted(index)))) return { kind: 'ok' };
  const keys = new Set(transactions.flatMap(({ accesses }) => accesses.map(({ key }) => key))).size;
  const isStrict = level === 'strict-serializable';
  const history = transactions.map((transaction): Operation<Transaction, null> => {
    const { process, status, call, end } = transaction;
    const completion = status === 'ok' ? { kind: status, at: isStrict ? end : 0, output: null } : { kind: status };
    return { process, input: transaction, call: isStrict ? call : 0, completion };
  });
  const verdict = linearizable(history, storeModel, { steps: Math.ceil(comparisons / keys), ...budget });
  switch (verdict.kind) {
    case 'ok':
      return { kind: 'ok' };
    case 'illegal': {
      const { operations, words } = verdict.evidence;
      const lines = operations.map((index) => (transactions[index] as Transaction).line);
      return { kind: 'illegal', anomalies: [{ name: 'no-serial-order', words, lines }] };
    }
    case 'unknown':
      return {
        kind: 'unknown',
        words: texts.orderUnknown,
      };
    default:
      return verdict satisfies never;
  }
}
