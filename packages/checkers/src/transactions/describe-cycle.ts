/**
 * Describes a cycle of dependencies, one per line: `line 5352 → line 15: the first read 7 = [], before the second wrote
 * 1`.
 */

import { formatValue } from '../display/format-value.ts';
import { texts } from '../texts/texts.ts';
import type { Edge } from './dependency-graph.ts';
import type { Transaction } from './transaction.ts';

export function describeCycle(
  cycle: readonly Edge[],
  transactions: readonly Transaction[],
): { words: string; lines: readonly number[] } {
  const links = joinHelpers(cycle, transactions.length);
  const transactionAt = (index: number): Transaction => transactions[index] as Transaction;
  const words = links.map(
    (link) =>
      `  ${texts.dependency(transactionAt(link.from).line, transactionAt(link.to).line, describeLink(link, transactionAt(link.from), transactionAt(link.to)))}`,
  );
  return {
    words: [texts.cycle, ...words].join('\n'),
    lines: links.map(({ from }) => transactionAt(from).line),
  };
}

/**
 * Replaces the edges to and from each helper node by one dependency. `transactions`: the number of transactions in the
 * graph. The nodes with lower numbers are transactions, and all others are helper nodes.
 */
function joinHelpers(cycle: readonly Edge[], transactions: number): Edge[] {
  const start = cycle.findIndex(({ from }) => from < transactions);
  const links: Edge[] = [];
  for (const edge of [...cycle.slice(start), ...cycle.slice(0, start)]) {
    const last = links.at(-1);
    if (last !== undefined && last.to >= transactions) links[links.length - 1] = { ...last, to: edge.to };
    else links.push(edge);
  }
  return links;
}

function describeLink({ kind, key }: Edge, first: Transaction, second: Transaction): string {
  const written = (transaction: Transaction, position: 0 | -1): string =>
    formatValue(
      transaction.accesses.filter((access) => access.kind === 'write' && access.key === key).at(position)?.value,
    );
  const read = (transaction: Transaction): string =>
    formatValue(transaction.accesses.find((access) => access.kind === 'read' && access.key === key)?.value);
  switch (kind) {
    case 'ww':
      return texts.ww(key, written(first, -1), written(second, 0));
    case 'wr':
      return texts.wr(key, written(first, -1), read(second));
    case 'rw':
      return texts.rw(key, read(first), written(second, 0));
    case 'realtime':
      return texts.realtime;
    case 'next':
      throw new Error('Cannot describe a cycle: a helper node begins a dependency');
    default:
      return kind satisfies never;
  }
}
