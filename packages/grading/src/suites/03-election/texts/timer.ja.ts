/** Mistakes with the election timer, in Japanese. */
import { heartbeatInterval } from '@weekend/raft/timing';
import type { MistakesTranslation } from '../../../texts/texts.ts';
import type { timer as en, IrrelevantEvent, RestartEvent } from './timer.en.ts';

export const timer: MistakesTranslation<typeof en> = {
  'timer-not-restarted': ({ node, event }) => ({
    found: `${node} は${restartEvents[event]}。その後 ${heartbeatInterval} ms も経たないうちに、選挙を始めました。`,
    expected:
      event === 'newer-term'
        ? '動いている選挙タイマーは、そのまま続きます。'
        : 'その時点で選挙タイマーをリセットし、タイムアウトまで待ちます。そうしないと、次の選挙が早く始まりすぎるか、いつまでも始まりません。',
    hint: '印の付いたイベントのハンドラーは、選挙タイマーを設定していますか。何 ms に設定していますか。',
    instead: event === 'newer-term' ? '選挙タイマーが動き続ける' : `${node} が選挙タイマーをリセットする`,
  }),
  'heartbeat-without-effect': ({ node }) => ({
    found: `リーダーのハートビートが届いても、${node} の選挙は遅くなりませんでした。テストは、このハートビートがある実行とない実行を比べました。`,
    expected: '現在のリーダーのハートビートが届くたびに、選挙タイマーをリセットします。',
    hint: '`onLeaderHeard` がタイマーを設定せずに戻るのは、どんなときですか。',
  }),
  'timer-restarted': ({ node, ms, only }) => ({
    found: `${ms} ms の間、${node} に届いたのは${irrelevantEvents[only]}だけでしたが、選挙を始めませんでした。`,
    expected:
      'タイムアウトになったら選挙を始めます。これらのメッセージは、現在のリーダーのハートビートでも、このノードが賛成した投票依頼でもないので、選挙タイマーをリセットしません。',
    hint: 'これらのメッセージでは、`onNewerTerm` も含めてどのハンドラーが動きますか。その中に選挙タイマーを設定するものはありませんか。',
  }),
  'leader-asked-for-votes': ({ node, term }) => ({
    found: `${node} はターム ${term} のリーダーでした。選挙タイマーが切れると、ほかのノードに投票を依頼しました。`,
    expected: 'リーダーは選挙を始めません。',
    hint: 'ノードがリーダーのとき、`onElectionTimeout` は何をしますか。',
  }),
  'silent-leader': ({ node, ms }) => ({
    found: `${node} には ${ms} ms の間メッセージが届きませんでしたが、選挙を始めませんでした。`,
    expected: 'リーダーがクラッシュしたかもしれないので、タイムアウトになったら選挙を始めます。',
    hint: '選挙タイマーは動いていますか。何 ms に設定していますか。`onElectionTimeout` は必ず選挙を始めますか。',
  }),
  'timer-without-delay': ({ node }) => ({
    found: `${node} の選挙タイマーが、間を置かずに何度も切れています。`,
    expected: '選挙の前に、毎回タイムアウトの時間だけ待ちます。',
    hint: '最後に `world.setTimer` に渡した時間はいくつですか。その後、`onElectionTimeout` は何をしますか。',
  }),
  'timeout-too-long': ({ node, elections, hadLeader, timeout, most, entries }) => ({
    found: `${node} ${entries ? `のログにはエントリが ${entries} 個あります` : `は選挙を ${elections} 回始め${hadLeader ? 'た後、ハートビートを受け取りました' : 'ましたが、どのノードも勝ちませんでした'}`}。選挙タイムアウトは ${timeout} ms になっています。`,
    expected: `その間クラスターにはリーダーがいないので、長くても ${most} ms です。`,
    hint: entries
      ? 'タイムアウトがログや `commitIndex` とともに長くなっていませんか。'
      : 'タイムアウトが選挙やタームごとに長くなっていませんか。上限を設け、ハートビートの後は元に戻してください。',
  }),
  'same-timeout': ({ nodes, timeout, isDeposed }) => ({
    found: `一覧のイベントを ${nodes} 回テストしました。${isDeposed ? '退任したリーダー' : 'ノード'}は毎回、次の選挙までちょうど ${timeout} ms 待ちました。`,
    expected: 'ノードが同時に選挙を始めないように、タイムアウトをランダムに選びます。',
    hint: randomTimeoutHint,
  }),
  'constant-timeout': ({ node, timeout, times }) => ({
    found: `${node} は ${times} 回続けて、同じ選挙タイムアウト（${timeout} ms）を使いました。`,
    expected:
      '選挙のたびに、新しいランダムなタイムアウトを選びます。そうしないと、同じタイムアウトのノード同士で票が割れ続けるおそれがあります。',
    hint: randomTimeoutHint,
  }),
};

const restartEvents: Record<RestartEvent, string> = {
  heartbeat: 'リーダーのハートビートを受け取りました',
  'new-leader': '新しいリーダーのハートビートを受け取りました',
  vote: '投票依頼に賛成しました',
  'stepped-down': 'リーダーからフォロワーになりました',
  'lost-election': '候補者のときに、当選したノードのハートビートを受け取りました',
  'newer-term': '候補者のときに、より新しいタームを見ました',
};

const irrelevantEvents: Record<IrrelevantEvent, string> = {
  refusals: '拒否の返信と、ほかの候補者の依頼',
  'same-vote': '同じ票のコピー',
  'refused-candidate': '拒否した候補者の依頼',
  'outdated-log': 'ログの古い候補者の依頼',
  'old-leader': '古いタームのハートビート',
  'old-candidate': '古いタームの投票依頼',
  'late-replies': '遅れた返信',
  'pre-votes': ' PreVote ',
};

const randomTimeoutHint =
  '`world.setTimer` は、渡した範囲の中からランダムな時間を選びます。どんな範囲を渡していますか。';
