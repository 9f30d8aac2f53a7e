/** Selects the events that the report of a failure shows, and marks the one in which the student's code went wrong. */
import { toEvents } from '../../async-scenario.ts';
import type { EventLine } from '../../suite.ts';
import type { Mistake } from '../../texts/texts.ts';
import { event } from './check.ts';
import type { TraceLine } from './trace.ts';

type Values = {
  save?: number;
  topic?: string;
  path?: string;
  found?: string | null;
  overwritten?: string;
  wasSynced?: boolean;
};

export function reportedEvents(trace: readonly TraceLine[], mistake: Mistake | undefined): EventLine[] {
  const [id, values] = [mistake?.id ?? '', (mistake?.values ?? {}) as Values];
  if (withoutEvents.test(id) || values.topic === 'two-logs') return [];
  const lines = withoutRoutine(trace.filter(hasSentence), id, values);
  const sentences = lines.map(({ sentence }) => sentence as string);
  const { path, found } = values;
  // The whole data can be so long that the wrong value would be cut out.
  if (path && found !== undefined && sentences.at(-1)?.includes('…'))
    sentences.splice(-1, 1, found === null ? event('open-omits', { path }) : event('open-finds', { path, found }));
  const deciding = findDeciding(lines, id, values);
  const end = /^(closed-too-early|saved-after-close)$/.test(id) && deciding >= 0 ? deciding + 1 : undefined;
  return toEvents(sentences.slice(0, end), sentences[deciding], kindOf);
}

const hasSentence = ({ sentence }: TraceLine): boolean => sentence !== undefined;

/** The statements of these mistakes contain everything that the reader needs. */
const withoutEvents =
  /^(too-many-syncs|save-postponed|\w+-too-much|other-log-closed|wrong-result-of-open|no-plain-data)$/;

function withoutRoutine(lines: readonly TraceLine[], id: string, { save }: Values): TraceLine[] {
  const kinds = lines.map(({ source }) => source?.kind);
  const isAboutResults = save !== undefined || /incomplete|full-disk|close|rejection/.test(id);
  const isAboutFullDisk = kinds.includes('failed') && !/close|rejection/.test(id);
  // If each save resolves right after its write, the report need not say so.
  const isRoutine = kinds.every((kind, i) => kind !== 'done' || `${kinds.slice(i - 2, i)}` === 'called,operation');
  return lines.filter(({ sentence }, i) => {
    // Almost every scenario begins by opening an empty store.
    if (kinds[i] === 'opened') return i > 0;
    if (kinds[i] === 'closed' || sentence === event('close-called')) return !isAboutFullDisk;
    return isAboutResults || isAboutFullDisk || !isRoutine || kinds[i] !== 'done';
  });
}

/** Lines are of the same kind if they use the same sentence. */
const kindOf = (line: string): string => line.split(',')[0] ?? line;

function findDeciding(lines: readonly TraceLine[], id: string, { save, overwritten, wasSynced }: Values): number {
  const kinds = lines.map(({ source }) => source?.kind ?? '');
  const lastResolved = kinds.lastIndexOf('done');
  if (id === 'unhandled-rejection') return -1;
  if (id === 'closed-too-early') return kinds.indexOf('closed');
  // A save that was durable can still be destroyed by a later write.
  const overwrite = lines.findLastIndex(({ sentence }) => sentence?.includes('overwrites-key'));
  if (overwritten !== undefined) return overwrite;
  const isOverwritten = id === 'resolved-save-lost' && overwrite >= 0;
  if (save !== undefined && !isOverwritten && !wasSynced) {
    const results = [event('save-resolves', { save }), event('save-rejects', { save })];
    return lines.findLastIndex(({ sentence = '' }) => results.includes(sentence));
  }
  if (id === 'damaged-store-changed') return kinds.lastIndexOf('operation');
  if (id === 'opened-data-changed') return kinds.lastIndexOf('opened', -2);
  if (id === 'wrong-data-after-full-disk' && lastResolved >= 0 && kinds.lastIndexOf('failed', lastResolved) >= 0)
    return lastResolved;
  return ['opened', 'refused'].includes(kinds.at(-1) ?? '') ? kinds.length - 1 : -1;
}
