/** The events of a member as sentences, in Japanese. */
import type { EventsTranslation } from '../../../texts/events.ts';
import type { events as en } from './events.en.ts';

export const events: EventsTranslation<typeof en> = {
  'member-period': '新しい周期が始まります',
  'member-half-period': '周期の半分が過ぎます',
  'member-receives': '{node} が {updates} を受け取ります',
  'member-sends': '{node} が {updates} を送ります',
  'member-other-updates': '{text}（同じメッセージに、ほかに {others} 件）',
  'member-timeout': 'タイマー `{timer}` が切れます',
  'member-set-up': 'テストが、{node} の一覧の {member} を {entry} にします。{text}',
  'member-gone': '{text}。{node} の一覧から {member} がなくなります',
  'member-relay-removed': '{text}。{requester} の依頼が `state.relays` から取り除かれます',
  'member-probe-ended': '{text}。`state.probe` の確認が終了します',
  'member-now': '{text}。{node} の一覧で、{member} は {entry} になります',
  'member-no-timeout': '{periods} 周期が過ぎても、タイマー `suspicion {member}` は切れません',
  'member-not-queued': '{text}。しかし、`{update}` は `state.outgoing` にありません',
  'member-dequeued': '{text}。`{update}` が `state.outgoing` から取り除かれます',
};
