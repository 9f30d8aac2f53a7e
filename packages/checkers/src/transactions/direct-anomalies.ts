/**
 * Finds anomalies that need no cycle, because one or two reads already show them. The names come from Adya (1999) and
 * Elle.
 */
import { formatValue } from '../display/format-value.ts';
import { identity } from '../identity.ts';
import { texts } from '../texts/texts.ts';
import type { Transaction } from './transaction.ts';
import { isBeginning, type KeyAccesses, type Read, type Version } from './versions.ts';

export interface Anomaly {
  /** The anomaly, for example `G1a`. */
  readonly name: string;
  readonly words: string;
  /** The line numbers, in the history file, of the transactions that show the anomaly. */
  readonly lines: readonly number[];
}

/** Keeps the first anomaly of each name, because one mistake can cause thousands. */
export class AnomalyReport {
  readonly #transactions: readonly Transaction[];
  readonly #found = new Map<string, Anomaly>();

  constructor(transactions: readonly Transaction[]) {
    this.#transactions = transactions;
  }

  get anomalies(): Anomaly[] {
    return [...this.#found.values()];
  }

  add(name: string, transactions: readonly number[], describe: () => string): void {
    if (this.#found.has(name)) return;
    const lines = transactions.map((index) => (this.#transactions[index] as Transaction).line);
    this.#found.set(name, { name, words: describe(), lines });
  }
}

const read = (key: string, value: unknown): string => texts.read(key, formatValue(value));

/**
 * Checks every value that was read from a list: the elements of the longest read, and that the other reads are prefixes
 * of it.
 */
export function checkList(key: KeyAccesses, isFailed: (transaction: number) => boolean, report: AnomalyReport): void {
  const { longest, name, reads } = key;
  const longestRead = reads.find(({ value }) => value === longest);
  if (longestRead === undefined) return;
  const reader = longestRead.transaction;
  const seen = new Set<unknown>();
  let failed: unknown;
  /** For each transaction: the position in `longest` of the first element that this transaction appended. */
  const ownStart = new Map<number, number>();
  for (const [at, element] of longest.entries()) {
    const write = key.writes.get(identity(element));
    if (seen.has(identity(element)))
      report.add('duplicate-elements', [reader], () => texts.occursTwice(read(name, longest), formatValue(element)));
    seen.add(identity(element));
    if (write === undefined) {
      report.add('unwritten', [reader], () => texts.notAppended(read(name, longest), formatValue(element)));
      continue;
    }
    const { transaction } = write;
    if (!ownStart.has(transaction)) ownStart.set(transaction, at);
    if (isFailed(transaction)) {
      failed ??= element;
      report.add('G1a', [reader, transaction], () => texts.appendFailed(read(name, longest), formatValue(element)));
    } else if (failed !== undefined)
      report.add('dirty-update', [transaction, reader], () =>
        texts.appendedAfterFailure(name, formatValue(element), formatValue(failed)),
      );
  }
  for (const each of reads) checkListRead(key, each, longestRead, ownStart, report);
}

function checkListRead(
  key: KeyAccesses,
  each: Read,
  longest: Read,
  ownStart: ReadonlyMap<number, number>,
  report: AnomalyReport,
): void {
  const { transaction, isExternal } = each;
  const list = each.value as unknown[];
  if (!isBeginning(list, key.longest)) {
    report.add('incompatible-order', [transaction, longest.transaction], () =>
      texts.otherOrder(read(key.name, list), read(key.name, key.longest)),
    );
    return;
  }
  if (!isExternal) return;
  if ((ownStart.get(transaction) ?? Number.POSITIVE_INFINITY) < list.length)
    report.add('future-read', [transaction], () => texts.beforeOwnAppend(read(key.name, list)));
  checkIntermediate(key, each, list.at(-1), report);
}

/** Checks every value that was read from a register. */
export function checkRegister(
  key: KeyAccesses,
  isFailed: (transaction: number) => boolean,
  report: AnomalyReport,
): void {
  for (const each of key.reads) {
    const { transaction, value, isExternal } = each;
    if (value === null || !isExternal) continue;
    const write = key.writes.get(identity(value));
    if (write === undefined) report.add('unwritten', [transaction], () => texts.notWritten(read(key.name, value)));
    else if (write.transaction === transaction)
      report.add('future-read', [transaction], () => texts.beforeOwnWrite(read(key.name, value)));
    else if (isFailed(write.transaction))
      report.add('G1a', [transaction, write.transaction], () => texts.writeFailed(read(key.name, value)));
    checkIntermediate(key, each, value, report);
  }
}

function checkIntermediate(key: KeyAccesses, { transaction, value }: Read, last: unknown, report: AnomalyReport): void {
  const write = key.writes.get(identity(last));
  if (write?.isIntermediate && write.transaction !== transaction)
    report.add('G1b', [transaction, write.transaction], () =>
      texts.writtenAgain(read(key.name, value), key.name, formatValue(last)),
    );
}

/**
 * Finds two transactions that read the same version and both wrote the key: one of them overwrote the other without
 * seeing it.
 */
export function checkLostUpdates(
  key: KeyAccesses,
  versions: readonly Version[],
  isCommitted: (transaction: number) => boolean,
  report: AnomalyReport,
): void {
  const writers = new Set([...key.writes.values()].map(({ transaction }) => transaction).filter(isCommitted));
  for (const { readers } of versions) {
    const updates = readers.filter((reader) => writers.has(reader));
    if (updates.length > 1) report.add('lost-update', updates, () => texts.lostUpdate(key.name));
  }
}
