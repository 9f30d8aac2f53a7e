/** The events of the scenarios of stages 07 and 08 as sentences, in Japanese. */
import type { EventsTranslation } from '../../../texts/events.ts';
import type { events as en } from './events.en.ts';

export const events: EventsTranslation<typeof en> = {
  'follower-starts': '{node} はターム {term} のフォロワーです。ログのエントリは {count} 個です',
  'node-restarts': '{node} がクラッシュし、再起動します',
  'node-leads': '{node} がターム {term} のリーダーになり、エントリ {index} を追加します',
  'node-stands': '{node} がターム {term} の候補者になります',
  'heartbeat-due': '{node} のハートビートタイマーが切れます',
  'heartbeat-sent': 'ハートビートで、{node} は次のノードに AppendEntries を送ります：{nodes}',
  'no-nodes': 'なし',
  'progress-log': '{node} のログの末尾がエントリ {index} になります',
  'progress-applied': '{node} がエントリ {index} まで適用します',
  'snapshot-taken': '`take` がエントリ {index} までのスナップショットを返します',
  'snapshot-written': 'エントリ {index} までのスナップショットを書き終えます',
  'snapshot-offered':
    'ターム {term} のリーダー {from} が、エントリ {index} までのスナップショット（部分は {count} 個）を送ります',
  'snapshot-installed': '{node} がスナップショットを取り込みます',
  'part-received': '{node} が部分 {list} を受け取ります',
  'parts-received': '{node} が次の部分を受け取ります：{list}',
  'part-ignored': '{node} は返信しません',
  'part-sent': '{node} がスナップショットの部分 {part} を {to} に送ります',
  'part-lost': '{node} がスナップショットの部分 {part} を {to} に送りますが、メッセージは失われます',
  'part-requested': '{from} が {to} に、`nextChunk` が {part} の InstallSnapshotReply を送ります',
  'old-part-requested': '{from} が {to} に、エントリ {index} までの古いスナップショットの部分 {part} を要求します',
  'entries-confirmed': '{from} がエントリ {index} まで保存済みと返信します',
  'with-plain-store':
    'このテストでは、ステージ 05 のメインパスと同じく、`machine.changedAt` は 0、`machine.graves` は空のままです。これらを設定するストアでは合格します。',
  'with-other-vote': 'このテストの n1 は、選挙に負けた n3 に投票しています。リーダーに投票していれば合格します。',
  'as-learner':
    'このテストの n4 は、まだ投票していない新しいノードです。エントリ 3 でラーナーになるまではメンバーではありません。投票者の n1 では合格します。',
  'as-new-node':
    'このテストの n5 は新しいノードです。自分を追加するエントリをまだ受け取っていないため、自分のメンバー一覧に入っていません。メンバーのノードでは合格します。',
};
