/** The operations of a history and the events of replicas as sentences, in Japanese. */
import type { EventsTranslation } from '../../../texts/events.ts';
import type { events as en } from './events.en.ts';

export const events: EventsTranslation<typeof en> = {
  'history-write': '時刻 {call} から {at} に、プロセス {process} が {value} を書き込みます。',
  'history-read': '時刻 {call} から {at} に、プロセス {process} が読み取り、{output} を受け取ります。',
  'history-cas': '時刻 {call} から {at} に、プロセス {process} が {operation} を呼び、{output} を受け取ります。',
  'history-fail': '時刻 {call} に、プロセス {process} が {operation} を呼びます。この操作は失敗します。',
  'history-info':
    '時刻 {call} に、プロセス {process} が {operation} を呼びます。この操作はタイムアウトします（`info`）。',
  'replica-Put': '{from} が {to} に {pair} を書き込みます',
  'replica-Get': '{from} が {to} で {key} を読み取ります',
  'replica-Gossip': '{to} が {from} からゴシップ（{pair}）を受け取ります',
  'replica-Update': '{to} が {from} から `Update`（{pair}）を受け取ります',
  'replica-Forward': '{to} が {from} から `Forward`（{pair}、client {client}、id {id}）を受け取ります',
  'replica-Ordered': '{to} が {from} から {number} 番の書き込み（{pair}）を受け取ります',
  'replica-Replicate': '{to} が {from} から {number} 番の書き込み（{pair}）を受け取ります',
  'replica-Replicated': '{to} が {from} から、{number} 番の書き込みを確認する `Replicated` を受け取ります',
  'replica-none-confirmed':
    '{to} が {from} から番号 0 の `Replicated` を受け取ります。{from} はまだどの書き込みも確認していません',
  'replica-View': '{to} がビュー {number} を受け取ります。プライマリは {primary}、`backup` は {backup} です',
  'replica-timer': '{to} で `onGossipTimer` が動きます',
  'replica-delayed': '{from} が {to} に {pair} を送りますが、このメッセージは遅れています',
  'replica-Reply': '{from} が {to} に {value} を返します',
  'replica-written': '{from} が {to} の書き込みに返信します',
  'replica-Refused': '{from} が {to} に `Refused` を返します',
  'replica-unreached': '{pair} を {node} に届けるメッセージがありません',
  'replica-silent': '{node} は {client} に返信しません',
  'replica-clock': '{text}。`{name}` は {clock} です',
  'replica-other-keys': '{text}。このメッセージには、ほかに {count} 個のキーがあります',
  'replica-now': '{text}。{to} のデータは「{pair}」になります',
  'replica-still': '{text}。{to} のデータは「{pair}」のままです',
  'replica-no-entry': '{key} のエントリなし',
  'replica-version': '{pair}、時刻 {time}',
  'replica-version-by': '{pair}、時刻 {time}、writer {writer}',
};
