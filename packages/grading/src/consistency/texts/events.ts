/** The operations of a history as sentences, in English and Japanese. */
import { createEvent, type EventsTranslation } from '../../texts/events.ts';

export const events = {
  'history-write': 'From time {call} to {at}, process {process} writes {value}.',
  'history-read': 'From time {call} to {at}, process {process} reads and receives {output}.',
  'history-cas': 'From time {call} to {at}, process {process} calls {operation} and receives {output}.',
  'history-fail': 'At time {call}, process {process} calls {operation}. The operation fails.',
  'history-info': 'At time {call}, process {process} calls {operation}. The operation times out (`info`).',
} as const;

export const japaneseEvents: EventsTranslation<typeof events> = {
  'history-write': '時刻 {call} から {at} に、プロセス {process} が {value} を書き込みます。',
  'history-read': '時刻 {call} から {at} に、プロセス {process} が読み取り、{output} を受け取ります。',
  'history-cas': '時刻 {call} から {at} に、プロセス {process} が {operation} を呼び、{output} を受け取ります。',
  'history-fail': '時刻 {call} に、プロセス {process} が {operation} を呼びます。この操作は失敗します。',
  'history-info':
    '時刻 {call} に、プロセス {process} が {operation} を呼びます。この操作はタイムアウトします（`info`）。',
};

export const event = createEvent(events);
