/**
 * Serializability of transactions, after Adya, "Weak consistency" (1999), and Kingsbury and Alvaro, "Elle: inferring
 * isolation anomalies from experimental observations" (VLDB 14, 2020). Every value is written only once per key, so a
 * read shows which write it saw. A history is serializable if and only if the dependencies between its transactions
 * have no cycle; strict serializability adds real time. Takes linear time and is exact for lists. For registers, a
 * search decides if the order of the writes is unknown.
 */

import { formatValue } from '../display/format-value.ts';
import { identity } from '../identity.ts';
import { lineError } from '../read/line-error.ts';
import { texts } from '../texts/texts.ts';
import type { Budget } from '../verdict.ts';
import { addDependencies, addRealTime } from './dependencies.ts';
import { DependencyGraph } from './dependency-graph.ts';
import { describeCycle } from './describe-cycle.ts';
import { AnomalyReport, checkList, checkLostUpdates, checkRegister } from './direct-anomalies.ts';
import { visitReads } from './own-accesses.ts';
import { searchSerialOrder } from './serial-order.ts';
import type { Transaction, TransactionModel } from './transaction.ts';
import type { IsolationLevel, TransactionVerdict } from './transaction-verdict.ts';
import { isOrderUnknown, type KeyAccesses, listVersions, registerVersions } from './versions.ts';
import { findWorstCycle } from './worst-cycle.ts';

/** Checks the transactions. Throws a SyntaxError if a value is written twice to a key. */
export function judgeTransactions(
  transactions: readonly Transaction[],
  model: TransactionModel,
  level: IsolationLevel = 'strict-serializable',
  budget: Budget = {},
): TransactionVerdict {
  const report = new AnomalyReport(transactions);
  const keys = collectKeys(transactions, model, report);
  const committed = findCommitted(transactions, keys);
  const isCommitted = (transaction: number): boolean => committed[transaction] === 1;
  const isFailed = (transaction: number): boolean => transactions[transaction]?.status === 'fail';
  const graph = new DependencyGraph(transactions.length);
  let isUnknown = false;
  for (const key of keys) {
    if (model === 'list-append') checkList(key, isFailed, report);
    else checkRegister(key, isFailed, report);
    const versions = model === 'list-append' ? listVersions(key, isCommitted) : registerVersions(key, isCommitted);
    checkLostUpdates(key, versions, isCommitted, report);
    for (const version of versions) addDependencies(graph, version, key.name);
    isUnknown ||= model === 'rw-register' && isOrderUnknown(versions);
  }
  if (level === 'strict-serializable') addRealTime(graph, transactions, isCommitted);
  const worst = findWorstCycle(graph);
  if (worst !== undefined) {
    const { lines, words } = describeCycle(worst.cycle, transactions);
    return { kind: 'illegal', anomalies: [{ name: worst.name, words, lines }, ...report.anomalies] };
  }
  if (report.anomalies.length > 0) return { kind: 'illegal', anomalies: report.anomalies };
  return isUnknown ? searchSerialOrder(transactions, isCommitted, level, budget) : { kind: 'ok' };
}

function collectKeys(
  transactions: readonly Transaction[],
  model: TransactionModel,
  report: AnomalyReport,
): KeyAccesses[] {
  const keys = new Map<string, KeyAccesses>();
  const keyOf = (name: string): KeyAccesses => {
    let key = keys.get(name);
    if (key === undefined) keys.set(name, (key = { name, writes: new Map(), reads: [], longest: [] }));
    return key;
  };
  for (const [index, transaction] of transactions.entries()) {
    collectWrites(transactions, index, keyOf);
    visitReads(transaction, model, ({ key: name, value }, kind) => {
      if (kind === 'contradiction')
        report.add('internal', [index], () => texts.contradictsItself(texts.read(name, formatValue(value))));
      const key = keyOf(name);
      key.reads.push({ transaction: index, value, isExternal: kind === 'external' });
      if (Array.isArray(value) && value.length > key.longest.length) key.longest = value;
    });
  }
  return [...keys.values()];
}

function collectWrites(
  transactions: readonly Transaction[],
  index: number,
  keyOf: (name: string) => KeyAccesses,
): void {
  const { accesses, line } = transactions[index] as Transaction;
  const latest = new Map<string, { isIntermediate: boolean }>();
  for (const { kind, key: name, value } of accesses) {
    if (kind === 'read') continue;
    const { writes } = keyOf(name);
    const other = writes.get(identity(value));
    if (other !== undefined)
      throw lineError(
        line,
        texts.valueWrittenTwice(formatValue(value), name, (transactions[other.transaction] as Transaction).line),
      );
    const write = { transaction: index, isIntermediate: false };
    writes.set(identity(value), write);
    const before = latest.get(name);
    if (before !== undefined) before.isIntermediate = true;
    latest.set(name, write);
  }
}

/**
 * Marks the transactions that took effect: those with status `ok`, and those with unknown outcome whose writes another
 * transaction has read.
 */
function findCommitted(transactions: readonly Transaction[], keys: readonly KeyAccesses[]): Uint8Array {
  const committed = Uint8Array.from(transactions, ({ status }) => Number(status === 'ok'));
  const commit = (value: unknown, { writes }: KeyAccesses): void => {
    const writer = writes.get(identity(value))?.transaction;
    if (writer !== undefined && transactions[writer]?.status === 'info') committed[writer] = 1;
  };
  for (const key of keys) {
    for (const element of key.longest) commit(element, key);
    for (const { value } of key.reads) if (!Array.isArray(value)) commit(value, key);
  }
  return committed;
}
