/**
 * Lines of a trace that are sentences. Most lines are notation, which is the same in every language. A stage has its sentences in
 * `NAME/texts/events.en.ts` and `events.ja.ts`, with `{name}` as a placeholder for a value.
 */
import { encodeText } from '@weekend/protocol/encoded-text';
import type { ValuesOf } from './placeholders.ts';

export type EventTexts = Readonly<Record<string, string>>;

export type EventsTranslation<Source extends EventTexts> = Readonly<Record<keyof Source, string>>;

/** Returns the function that encodes the events of a catalogue: `event('key-removed', { key })`. Ids are unique among all stages. */
export const createEvent =
  <Texts extends EventTexts>(_english: Texts) =>
  <Id extends keyof Texts & string>(id: Id, ...[values]: ValuesOf<Texts[Id]>): string =>
    encodeText(id, values);

const en = {
  boots: '{node} boots with {saved}',
  'more-events': '… and {count} more events',
  'more-lines': '… and {count} more like this',
  'more-rounds': '… and {count} more rounds like this',
  'omitted event': '… {count} events',
  'omitted routine event': '… {count} routine events',
  'omitted more round': '… more rounds like this: {count}',
} as const;

const ja: EventsTranslation<typeof en> = {
  boots: '{node} が起動します：{saved}',
  'more-events': '… ほかに {count} 個の出来事',
  'more-lines': '… ほかに同じようなものが {count} 個',
  'more-rounds': '… ほかに同じような繰り返しが {count} 回',
  'omitted event': '… 出来事が {count} 個',
  'omitted routine event': '… 通常の出来事が {count} 個',
  'omitted more round': '… さらに {count} 回の繰り返し',
};

/** The lines that the trace of any stage can contain. */
export const commonEvents = { en, ja };

export const commonEvent = createEvent(en);
