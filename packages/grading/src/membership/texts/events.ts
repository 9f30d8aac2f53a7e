/** The events of the scenarios of stage 08 as sentences, in English and Japanese. */
import * as shared from '../../snapshots/texts/events.ts';
import { createEvent, type EventsTranslation } from '../../texts/events.ts';

export const events = {
  'members-listed': 'Version: {version}. Voters: {voters}',
  'learners-listed': '{members}. Learners: {learners}',
  'majority-needed': 'The other nodes confirm their entries, and `majorityIndex` is called on the leader {node}',
  'members-initial': '{node} has no configuration entry. The initial voters are {voters} (version 0)',
  'members-latest': 'The latest configuration of {node} is in entry {index}. {members}',
  'members-appended': '{node} appends a configuration as entry {index}. {members}',
  'members-compacted': '{node} replaces the entries up to {index} with a snapshot',
  'add-requested': 'The operator asks {node} to add {member}. The request has version {version}',
  'remove-requested': 'The operator asks {node} to remove {member}. The request has version {version}',
  'progress-committed': 'The entries up to {index} are now committed',
  'log-overwritten': 'A new leader, {from}, overwrites the log of {node} from entry {index} on',
  'leader-heard': '{node} receives a heartbeat from the leader {from}',
  'entries-received': '{node} receives new entries from the leader {from}',
  'vote-requested': 'The candidate {from} asks {node} for a vote in term {term}',
  'election-due': 'The election timer of {node} fires',
  'leader-steps-down': '{node} is no longer the leader',
} as const;

export const japaneseEvents: EventsTranslation<typeof events> = {
  'members-listed': 'バージョン：{version}。投票者：{voters}',
  'learners-listed': '{members}。学習者：{learners}',
  'majority-needed': 'ほかのノードがエントリを保存済みと返信し、リーダー {node} で `majorityIndex` が呼ばれます',
  'members-initial': '{node} に構成のエントリはありません。最初の投票者は {voters} です（バージョン 0）',
  'members-latest': '{node} の最新の構成はエントリ {index} にあります。{members}',
  'members-appended': '{node} が構成をエントリ {index} として追加します。{members}',
  'members-compacted': '{node} がエントリ {index} までをスナップショットに置き換えます',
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

export const event = createEvent({ ...shared.events, ...events });
