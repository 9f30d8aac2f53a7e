/** The events of the scenarios of stages 07 and 08 as sentences, in English and Japanese. */
import { createEvent, type EventsTranslation } from '../../texts/events.ts';

export const events = {
  'follower-starts': '{node} is a follower in term {term}. Its log has {count} entries',
  'node-restarts': '{node} crashes and restarts',
  'node-leads': '{node} becomes the leader of term {term} and appends entry {index}',
  'node-stands': '{node} becomes a candidate in term {term}',
  'heartbeat-sent': 'At a heartbeat, {node} sends AppendEntries to these nodes: {nodes}',
  'no-nodes': 'none',
  'progress-log': 'The log of {node} now ends at entry {index}',
  'progress-applied': '{node} applies the entries up to {index}',
  'snapshot-taken': '`take` returns a snapshot up to entry {index}',
  'snapshot-written': 'The snapshot up to entry {index} is written, and `onWritten` is called',
  'snapshot-offered':
    '{from}, the leader of term {term}, sends a snapshot up to entry {index} (number of parts: {count})',
  'snapshot-installed': '{node} installs the snapshot',
  'part-received': '{node} receives part {list}',
  'parts-received': '{node} receives these parts: {list}',
  'part-ignored': '{node} sends no reply',
  'part-sent': '{node} sends part {part} of its snapshot to {to}',
  'part-requested': '{from} asks {to} for part {part}',
  'entries-confirmed': '{from} confirms the entries up to {index}',
} as const;

export const japaneseEvents: EventsTranslation<typeof events> = {
  'follower-starts': '{node} はターム {term} のフォロワーです。ログのエントリは {count} 個です',
  'node-restarts': '{node} がクラッシュし、再起動します',
  'node-leads': '{node} がターム {term} のリーダーになり、エントリ {index} を追加します',
  'node-stands': '{node} がターム {term} の候補者になります',
  'heartbeat-sent': 'ハートビートで、{node} は次のノードに AppendEntries を送ります：{nodes}',
  'no-nodes': 'なし',
  'progress-log': '{node} のログの末尾がエントリ {index} になります',
  'progress-applied': '{node} がエントリ {index} まで適用します',
  'snapshot-taken': '`take` がエントリ {index} までのスナップショットを返します',
  'snapshot-written': 'エントリ {index} までのスナップショットを書き終え、`onWritten` が呼ばれます',
  'snapshot-offered':
    'ターム {term} のリーダー {from} が、エントリ {index} までのスナップショット（部分は {count} 個）を送ります',
  'snapshot-installed': '{node} がスナップショットを取り込みます',
  'part-received': '{node} が部分 {list} を受け取ります',
  'parts-received': '{node} が次の部分を受け取ります：{list}',
  'part-ignored': '{node} は返信しません',
  'part-sent': '{node} がスナップショットの部分 {part} を {to} に送ります',
  'part-requested': '{from} が {to} に部分 {part} を要求します',
  'entries-confirmed': '{from} がエントリ {index} まで保存済みと返信します',
};

export const event = createEvent(events);
