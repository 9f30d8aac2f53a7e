/**
 * Formats the events of a run. The notation is the same in every language. A batch is one line, from its first operation to the saves
 * that succeed with it: `batch 2: put a = 1, put b = 2; synced; save 1 done`.
 */
import type { Operation } from '@weekend/log-store';
import { type Line, withoutNumbers } from '../failures/shorten-trace.ts';
import { asText, clipped, shown } from './shown.ts';
import type { StoreEvent } from './simulated-store.ts';

export function formatTape(tape: readonly StoreEvent[]): Line[] {
  const lines: Line[] = [];
  for (let from = 0; from < tape.length; ) {
    const end = endOfLine(tape, from);
    lines.push(formatLine(tape.slice(from, end)));
    from = end;
  }
  return lines;
}

/** Returns the position after the last event that belongs to the same line of the trace as the event at `from`. */
function endOfLine(tape: readonly StoreEvent[], from: number): number {
  let end = from + 1;
  while (end < tape.length && continues(tape[end - 1] as StoreEvent, tape[end] as StoreEvent)) end += 1;
  return end;
}

function continues(before: StoreEvent, next: StoreEvent): boolean {
  switch (next.kind) {
    case 'opened':
      return before.kind === 'synced';
    case 'called':
      return false;
    case 'done':
      return before.kind === 'synced' || before.kind === 'done';
    case 'rejected':
      return before.kind === 'failed' || before.kind === 'rejected';
    case 'operation':
    case 'synced':
    case 'failed':
      return before.kind === 'operation' && before.batch === next.batch;
    default:
      return next satisfies never;
  }
}

function formatLine(events: readonly StoreEvent[]): Line {
  const kinds = events.map((each) => (each.kind === 'called' ? `called ${Object.keys(each.changes)}` : each.kind));
  return { text: textOf(events), kind: withoutNumbers([...new Set(kinds)].join()) };
}

function textOf(events: readonly StoreEvent[]): string {
  const parts = events.flatMap((each, i) => {
    const before = events[i - 1];
    switch (each.kind) {
      case 'opened':
        return ['open done'];
      case 'called':
        return [`save ${each.save + 1}: ${shown(each.changes)}`];
      case 'done':
      case 'rejected':
        return before?.kind === each.kind ? [] : [formatSaves(events.slice(i))];
      case 'operation':
        return before ? [] : [formatOperations(each.batch, events)];
      case 'synced':
        return [before ? 'synced' : `batch ${each.batch}: synced`];
      case 'failed':
        return [before ? each.code : `batch ${each.batch}: ${each.code}`];
      default:
        return each satisfies never;
    }
  });
  return parts.join('; ');
}

/** Returns, for example, `save 1 done`, `saves 1–3 done` or `saves 1, 3 failed`. */
function formatSaves(events: readonly StoreEvent[]): string {
  const saves = events.flatMap((each) => ('save' in each ? [each.save + 1] : []));
  const [first, last] = [saves[0] as number, saves.at(-1) as number];
  const result = events[0]?.kind === 'done' ? 'done' : 'failed';
  if (saves.length === 1) return `save ${first} ${result}`;
  const isRange = saves.length > 2 && saves.every((save, i) => save === first + i);
  return `saves ${isRange ? `${first}–${last}` : clipped(saves.join(', '))} ${result}`;
}

/** Batch 0 contains the operations of an earlier process that were not durable. */
function formatOperations(batch: number, events: readonly StoreEvent[]): string {
  const operations = events.flatMap((each) => (each.kind === 'operation' ? [formatOperation(each.operation)] : []));
  const text = operations.length === 1 ? `${operations[0]}` : clipped(operations.join(', '), longestBatch);
  return batch === 0 ? `unsynced: ${text}` : `batch ${batch}: ${text}`;
}

/** The maximum length of a line for a batch with several operations, in characters. */
const longestBatch = 140;

const formatOperation = (operation: Operation): string =>
  operation.type === 'put' ? `put ${operation.key} = ${asText(operation.value)}` : `del ${operation.key}`;
