import { renderText } from '@weekend/protocol/encoded-text';
import { expect, test } from 'vitest';
import type { StoreEvent } from './simulated-store.ts';
import { events } from './texts/events.en.ts';
import { formatTape } from './trace.ts';

const put = (key: string, batch: number): StoreEvent => ({
  kind: 'operation',
  operation: { type: 'put', key, value: 'v' },
  batch,
});

const synced = (batch: number, covers: number): StoreEvent => ({ kind: 'synced', batch, covers });

const sentencesOf = (...tape: StoreEvent[]): string[] =>
  formatTape(tape).flatMap(({ sentence }) => (sentence ? renderText(sentence, events) : []));

test('a write and its sync are one sentence, and a sync without a write is left out', () => {
  expect(sentencesOf(synced(1, 0), put('a', 2), synced(2, 2))).toEqual(['Your code writes the key "a" with a sync']);
});

test('a sync that began before the last write says which writes it covers', () => {
  expect(sentencesOf(put('a', 1), put('b', 2), synced(1, 1)).at(-1)).toContain('only the writes up to the key "a"');
});

test('the notation has the written values, and the numbers of saves continue after a restart', () => {
  const failed: StoreEvent = { kind: 'failed', batch: 2, code: 'ENOSPC' };
  const tape: StoreEvent[] = [{ kind: 'called', save: 0, changes: { 'a b': ['\u2028'] } }, put('a', 2), failed];
  expect(formatTape(tape, 4).map(({ notation }) => notation)).toEqual([
    "save 5: { 'a b': ['\\u2028'] }",
    'batch 2: put a = v',
    'batch 2: ENOSPC',
  ]);
});
