/** The events of the scenarios of stage 08 as sentences, in Japanese. */
import type { EventsTranslation } from '../../../texts/events.ts';
import type { events as en } from './events.en.ts';

export const events: EventsTranslation<typeof en> = {
  'members-listed': 'バージョン：{version}。投票者：{voters}',
  'learners-listed': '{members}。ラーナー：{learners}',
  'majority-needed': 'テストがリーダー {node} で `majorityIndex` を呼びます',
  'members-initial': '{node} に構成のエントリはありません。最初の投票者は {voters} です（バージョン 0）',
  'members-latest': '{node} の最新の構成はエントリ {index} にあります。{members}',
  'members-appended': '{node} が構成をエントリ {index} として追加します。{members}',
  'members-compacted': '{node} がエントリ {index} までをスナップショットに置き換えます',
  'voters-silent': '次の投票者は、{node} にエントリの保存を返信していません：{voters}',
  'add-requested': '運用者が {node} に {member} の追加を依頼します。依頼のバージョンは {version} です',
  'remove-requested': '運用者が {node} に {member} の削除を依頼します。依頼のバージョンは {version} です',
  'progress-committed': 'エントリ {index} までがコミットされます',
  'log-overwritten': '新しいリーダー {from} が、{node} のログをエントリ {index} から上書きします',
  'leader-heard': '{node} がリーダー {from} からハートビートを受け取ります',
  'entries-received': '{node} がリーダー {from} から新しいエントリを受け取ります',
  'vote-requested': '候補者 {from} が、{node} にターム {term} の投票を依頼します',
  'election-due': '{node} の選挙タイマーが切れます',
  'leader-steps-down': '{node} がリーダーでなくなります',
};
