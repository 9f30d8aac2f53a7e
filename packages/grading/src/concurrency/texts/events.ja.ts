/** Events of stage 01 in Japanese. */
import type { EventsTranslation } from '../../texts/events.ts';
import type { events as en } from './events.en.ts';

export const events: EventsTranslation<typeof en> = {
  at: '{ms} ms：{event}',

  // Tasks
  'task-starts': 'タスク {task} が始まります',
  'task-ends': 'タスク {task} が終わります',
  'task-fails': 'タスク {task} が失敗します',
  'task-throws': 'タスク {task} が、呼び出されるとすぐに例外を投げます',
  'call-ends': '{name} が終わります',

  // Loops
  'loop-progress': 'ループ {loop} が {steps} ステップを呼び出しました',
  'late-coroutine': '別の関数が再開します。予定は {due} ms でした',

  // Shared cells
  'other-adds': '別の関数が 100 を足します',

  // Locks
  'lock-requested': '{name} がロックを要求します',
  'lock-acquired': '{name} がロックを取得します',
  'function-returns': '{name} の関数が戻ります',
  'function-fails': '{name} の関数が失敗します',
  'function-throws': '{name} の関数が、最初の await の前に例外を投げます',
  'release-called': '{name} が release() を呼び出します',
  'release-called-again': '{name} が release() をもう一度呼び出します',
  'release-throws': '2 回目の release() が例外を投げます',

  // Accounts
  'account-lock-requested': '送金が、口座 {id} のロックを要求します',
  'account-lock-acquired': '送金が、口座 {id} のロックを取得します',
  'account-lock-released': '口座 {id} のロックが解放されます',
  'account-read': '口座 {id} が読み取られます：{balance}',
  'account-written': '口座 {id} に書き込まれます：{balance}',
  'account-read-fails': '口座 {id} の読み取りが失敗します',
  'account-write-fails': '口座 {id} への書き込みが失敗します',

  // Channels
  'calls-without-pause': 'すべての関数が待っています。その後、次の呼び出しが間を置かずに続きます：',

  // Workers
  'worker-starts': 'ワーカーが、{from} 以上 {to} 未満の数を始めます',
  'worker-ends': '{from} 以上 {to} 未満の数のワーカーが終わりました',
  'worker-fails': '{from} 以上 {to} 未満の数のワーカーが失敗します',

  // Shared memory
  'own-access': 'あなたのスレッド：{access}。カウンターは {value} です',
  'other-thread-adds': '別のスレッドが 1 を足します。カウンターは {value} です',
};
