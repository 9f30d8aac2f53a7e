/** Events of stage 01 in Japanese. */
import type { EventsTranslation } from '../../../texts/events.ts';
import type { events as en } from './events.en.ts';

export const events: EventsTranslation<typeof en> = {
  at: '{ms} ms の時点で、{event}',
  'test-calls': 'テストが `{name}` を呼び出します。',
  'call-ends': '`{name}` が戻ります。',
  'call-returns': '`{name}` が {value} を返します。',
  'call-fails': '`{name}` がエラー {error} で失敗します。',

  // Tasks
  'runner-called': 'テストが、{given}を渡して `{way}` を呼び出します。',
  'pool-called': 'テストが、{given}と上限 {limit} を渡して `atMost` を呼び出します。',
  'one-task': '1 個のタスク',
  'several-tasks': '{count} 個のタスク',
  'task-starts': 'あなたのコードがタスク {task} を開始します。',
  'task-ends': 'タスク {task} が {value} を返します。',
  'task-fails': 'タスク {task} がエラー {error} で失敗します。',
  'task-throws': 'タスク {task} がすぐにエラー {error} を投げます。プロミスは返しません。',

  // Futures
  'settle-called': 'テストが `{call}` を呼び出し、{found} が返ります。',
  'reader-calls': '読み手 {reader} が `read()` を呼び出します。',
  'reader-gets': '読み手 {reader} が値 {value} を受け取ります。',
  'reader-fails': '読み手 {reader} がエラー {error} を受け取ります。',

  // Shared cells
  'increment-called': 'セルの値は {value} です。テストが `{way}` を呼び出します。',
  'increments-called': 'セルの値は 0 です。テストが `{way}` を同時に {calls} 回呼び出します。',
  'cell-read': '{who}がセルから {value} を読み取ります。',
  'cell-written': '{who}がセルに {value} を書き込みます。',
  'your-code': 'あなたのコード',
  'one-call': '呼び出しの 1 つ',
  'other-function': '別の関数',

  // Locks
  'lock-requested': '呼び出し元 {caller} が `{by}` でロックを要求します。',
  'lock-acquired': '呼び出し元 {caller} がロックを取得します。',
  'function-returns': '呼び出し元 {caller} の関数 `critical` が戻ります。',
  'function-fails': '呼び出し元 {caller} の関数 `critical` がエラー {error} で失敗します。',
  'function-throws': '呼び出し元 {caller} の関数 `critical` がすぐにエラー {error} を投げます。プロミスは返しません。',
  'run-returns': '`run` が呼び出し元 {caller} に {value} を返します。',
  'run-rejects': '呼び出し元 {caller} の `run` がエラー {error} で失敗します。',
  'release-called': '呼び出し元 {caller} がロックを解放します。',
  'release-called-again': '呼び出し元 {caller} が解放の関数をもう一度呼び出します。',

  // Channels
  'channel-created': 'テストが容量 {capacity} のチャネルを作ります。',
  'without-pause': '{event}これは前の呼び出しの直後です。',
  'receiver-calls': '受け手 {receiver} が `receive()` を呼び出します。',
  'receiver-gets': '受け手 {receiver} が {value} を受け取ります。',

  // Accounts
  'transfer-starts': 'テストが、口座 {from} から口座 {to} への {amount} の送金を開始します。',
  'account-lock-awaited': 'あなたのコードが、すでに取得されている口座 {id} のロックを待ちます。',
  'account-lock-acquired': 'あなたのコードが口座 {id} をロックします。',
  'account-lock-released': 'あなたのコードが口座 {id} のロックを解放します。',
  'account-read': 'あなたのコードが口座 {id} から残高 {balance} を読み取ります。',
  'account-written': 'あなたのコードが口座 {id} に残高 {balance} を書き込みます。',
  'account-fails': 'あなたのコードが口座 {id} の `{access}` を呼び出します。呼び出しはエラー {error} で失敗します。',

  // Workers
  'worker-starts': 'ワーカーが、あなたの呼び出し `workers.run({from}, {to})` を開始します。',
  'worker-ends': '`workers.run({from}, {to})` が {value} を返します。',
  'worker-fails': '`workers.run({from}, {to})` がエラー {error} で失敗します。',

  // Shared memory
  'counter-read': 'あなたのコードが `counter[0]` から {value} を読み取ります。',
  'counter-loaded': 'あなたのコードが `Atomics.load` で {value} を読み取ります。',
  'counter-written': 'あなたのコードが `counter[0]` に {value} を書き込みます。',
  'counter-changed': 'あなたのコードが `{name}` を呼び出し、カウンターが {before} から {value} に変わります。',
  'counter-unchanged': 'あなたのコードが `{name}` を使います。カウンターはその前も {value}、その後も {value} です。',
  'exchange-fails':
    'あなたのコードが `Atomics.compareExchange` を呼び出します。何も変更されず、カウンターは {value} のままです。',
  'exchange-stores-same':
    'あなたのコードが `Atomics.compareExchange` を呼び出します。書き込む値は、カウンターの現在の値と同じ {value} です。',
  'other-thread-adds': '別のスレッドが 1 を足します。カウンターは {value} になります。',
};
