/** The events of a member as sentences, in English and Japanese. */
import { createEvent, type EventsTranslation } from '../../texts/events.ts';

export const events = {
  'member-period': 'A new period begins',
  'member-half-period': 'Half of the period is over',
  'member-receives': '{node} receives {updates}',
  'member-sends': '{node} sends {updates}',
  'member-timeout': 'The timer `{timer}` fires',
  'member-set-up': 'The test makes {node} list {member} as {entry}. {text}',
  'member-gone': '{text}. Now {node} has no entry for {member}',
  'member-relay-removed': '{text}. Your code removes the request of {requester} from `state.relays`',
  'member-probe-ended': '{text}. Your code ends the probe in `state.probe`',
  'member-now': '{text}. Now {node} lists {member} as {entry}',
  'member-no-timeout': '{periods} periods pass, but the timer `suspicion {member}` does not fire',
  'member-not-queued': '{text}. But `{update}` is not in `state.outgoing`',
  'member-dequeued': '{text}. Your code removes `{update}` from `state.outgoing`',
} as const;

export const japaneseEvents: EventsTranslation<typeof events> = {
  'member-period': '新しい周期が始まります',
  'member-half-period': '周期の半分が過ぎます',
  'member-receives': '{node} が {updates} を受け取ります',
  'member-sends': '{node} が {updates} を送ります',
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

export const event = createEvent(events);
