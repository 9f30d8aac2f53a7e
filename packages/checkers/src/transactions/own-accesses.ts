/** Compares each read of a transaction with the transaction's own earlier reads and writes. */
import { identity } from '../identity.ts';
import type { Transaction, TransactionAccess, TransactionModel } from './transaction.ts';

/**
 * What a transaction knows about a key from its own accesses: the whole value, or only the elements that it appended to
 * the end of a list.
 */
interface Known {
  isWhole: boolean;
  value: unknown;
}

/**
 * How a read relates to earlier accesses of its transaction to the same key: there are none (external), the read agrees
 * with them (internal), or the read contradicts them.
 */
type ReadKind = 'external' | 'internal' | 'contradiction';

/**
 * Calls `visit` for each read of the transaction, and passes whether the read is external, internal or a contradiction.
 */
export function visitReads(
  { accesses }: Transaction,
  model: TransactionModel,
  visit: (read: TransactionAccess, kind: ReadKind) => void,
): void {
  const knownOf = new Map<string, Known>();
  for (const access of accesses) {
    const { kind, key, value } = access;
    const known = knownOf.get(key);
    if (kind === 'read') {
      visit(access, known === undefined ? 'external' : agrees(known, value) ? 'internal' : 'contradiction');
      knownOf.set(key, { isWhole: true, value });
    } else if (model === 'rw-register') knownOf.set(key, { isWhole: true, value });
    else knownOf.set(key, { isWhole: known?.isWhole ?? false, value: [...((known?.value ?? []) as unknown[]), value] });
  }
}

function agrees({ isWhole, value }: Known, read: unknown): boolean {
  if (!Array.isArray(value) || !Array.isArray(read)) return isSame(value, read);
  if (isWhole && read.length !== value.length) return false;
  const start = read.length - value.length;
  return start >= 0 && value.every((element, at) => isSame(element, read[start + at]));
}

export function isSame(a: unknown, b: unknown): boolean {
  return a === b || (typeof a === 'object' && typeof b === 'object' && identity(a) === identity(b));
}
