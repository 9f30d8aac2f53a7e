/** Describes the events of a process: in sentences for the report, and in a short notation with the written values for `replay`. */
import { event } from './check.ts';
import { asText, shown } from './shown.ts';
import type { StoreEvent } from './simulated-store.ts';

export interface TraceLine {
  /** Missing if the report leaves the event out. */
  sentence?: string;
  /** Default: the sentence. */
  notation?: string;
  /** The event that the line describes. Missing for a crash or a restart. */
  source?: StoreEvent;
}

/** `earlierSaves`: the number of saves in earlier processes. The numbers of saves continue after a restart. */
export function formatTape(
  tape: readonly StoreEvent[],
  earlierSaves = 0,
  oldKeys: Iterable<string> = [],
  namesSyncs = true,
): TraceLine[] {
  const unsynced = namesSyncs ? 'key-unsynced' : 'key-changed';
  const keys = new Set(oldKeys);
  return tape.map((source, at) => {
    if (source.kind !== 'operation') return { ...formatEvent(source, tape, at, earlierSaves), source };
    const { operation, batch } = source;
    const { key } = operation;
    const action = operation.type === 'del' ? 'deletes-key' : keys.has(key) ? 'overwrites-key' : 'writes-key';
    if (operation.type === 'put') keys.add(key);
    else keys.delete(key);
    const text = operation.type === 'put' ? `put ${key} = ${asText(operation.value)}` : `del ${key}`;
    // Batch 0 contains the operations of an earlier process that were not durable.
    if (batch === 0) return { notation: `unsynced: ${text}` };
    const sentence = event(isSyncedAtOnce(tape, at) ? 'key-synced' : unsynced, {
      action: event(action, { key }),
    });
    return { sentence, notation: `batch ${batch}: ${text}`, source };
  });
}

/** Returns whether the event at `at` is an operation, and the next event is the sync of its batch. */
function isSyncedAtOnce(tape: readonly StoreEvent[], at: number): boolean {
  const [first, next] = [tape[at], tape[at + 1]];
  return first?.kind === 'operation' && next?.kind === 'synced' && next.batch === first.batch;
}

type OtherEvent = Exclude<StoreEvent, { kind: 'operation' }>;

function formatEvent(source: OtherEvent, tape: readonly StoreEvent[], at: number, earlierSaves: number): TraceLine {
  const save = 'save' in source ? earlierSaves + source.save + 1 : 0;
  switch (source.kind) {
    case 'note':
      return { sentence: source.text };
    case 'opened':
      return { sentence: event('open-returns', { saved: shown(source.saved) }), notation: 'open done' };
    case 'called': {
      const changes = shown(source.changes);
      return { sentence: event('save-called', { save, changes }), notation: `save ${save}: ${changes}` };
    }
    case 'done':
      return { sentence: event('save-resolves', { save }), notation: `save ${save} done` };
    case 'rejected':
      return { sentence: event('save-rejects', { save }), notation: `save ${save} failed` };
    case 'closed':
      return { sentence: event('close-resolves') };
    case 'refused':
      return { sentence: event('open-rejects') };
    case 'failed':
      return {
        sentence: event(source.code === 'EIO' ? 'batch-fails' : 'batch-fails-full'),
        notation: `batch ${source.batch}: ${source.code}`,
      };
    case 'synced': {
      const last = tape.slice(0, source.covers).findLast((each) => each.kind === 'operation');
      const isShown = last && !isSyncedAtOnce(tape, at - 1);
      const isPartial = tape.slice(source.covers, at).some(({ kind }) => kind === 'operation');
      const sentence = event(isPartial ? 'old-sync-ends' : 'sync-ends', { key: last?.operation.key ?? '' });
      return { ...(isShown && { sentence }), notation: `batch ${source.batch}: synced` };
    }
    default:
      return source satisfies never;
  }
}
