/**
 * Generates small random histories of transactions. Each one is first run on a correct store, so that many are legal.
 * Half of them then get one or two changed reads, so that many are slightly wrong.
 */
import type { Transaction, TransactionAccess, TransactionModel } from '../../src/transactions/transaction.ts';
import type { RandomSource } from './random-histories.ts';

export function randomTransactions(random: RandomSource, model: TransactionModel): Transaction[] {
  const drafts = Array.from({ length: 2 + random.below(4) }, (_, index) => draw(random, index));
  execute(drafts, model);
  const reads = drafts
    .filter(({ status }) => status === 'ok')
    .flatMap(({ accesses }) => accesses)
    .filter(({ kind }) => kind === 'read');
  for (let changes = random.below(2) * (1 + random.below(2)); changes > 0; changes--) {
    const read = reads[random.below(Math.max(1, reads.length))];
    const other = reads[random.below(Math.max(1, reads.length))];
    if (read !== undefined)
      read.value = otherValue(random, read.value, other?.key === read.key ? other.value : read.value);
  }
  return drafts.map(({ accesses, status, ...draft }) => ({
    ...draft,
    status,
    end: status === 'ok' ? draft.end : Number.POSITIVE_INFINITY,
    accesses: status === 'ok' ? accesses : accesses.filter(({ kind }) => kind === 'write'),
  }));
}

interface Draft extends Omit<Transaction, 'accesses'> {
  accesses: { -readonly [Field in keyof TransactionAccess]: TransactionAccess[Field] }[];
  /** The time at which the transaction takes effect. */
  effect: number;
}

function draw(random: RandomSource, index: number): Draft {
  const call = random.below(8);
  const end = call + random.below(5);
  const status = (['ok', 'ok', 'ok', 'ok', 'ok', 'info', 'fail'] as const)[random.below(7)] ?? 'ok';
  const accesses = Array.from({ length: 1 + random.below(3) }, (_, nth) => ({
    kind: random.below(2) === 0 ? ('read' as const) : ('write' as const),
    key: 'xxy'[random.below(3)] as string,
    value: index * 10 + nth + 1,
  }));
  return {
    line: index + 1,
    process: index,
    status,
    call,
    end,
    accesses,
    effect: call + ((end - call) * random.below(100)) / 99,
  };
}

function execute(drafts: readonly Draft[], model: TransactionModel): void {
  const store = new Map<string, unknown>();
  const executedDrafts = drafts.filter(({ status }) => status !== 'fail').sort((a, b) => a.effect - b.effect);
  for (const access of executedDrafts.flatMap(({ accesses }) => accesses)) {
    const current = store.get(access.key) ?? (model === 'list-append' ? [] : null);
    if (access.kind === 'read') access.value = current;
    else store.set(access.key, model === 'list-append' ? [...(current as unknown[]), access.value] : access.value);
  }
}

/** Returns a wrong value: a shorter or longer list, or another value of a register that was read or written. */
function otherValue(random: RandomSource, value: unknown, other: unknown): unknown {
  if (!Array.isArray(value))
    return random.below(3) === 0 ? null : random.below(2) === 0 ? other : 1 + random.below(5) * 10;
  if (random.below(3) === 0) return other;
  return random.below(2) === 0 ? value.slice(0, -1) : [...value, 1 + random.below(5) * 10];
}
