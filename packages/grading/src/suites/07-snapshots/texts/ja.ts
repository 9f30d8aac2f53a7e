/** All texts of stage 07 in Japanese. */

import type { Translation } from '../../../texts/texts.ts';
import { clients } from '../../05-kv-store/texts/clients.ja.ts';
import { store } from '../../05-kv-store/texts/store.ja.ts';
import { raftMistakes } from '../../raft/texts/ja.ts';
import { withHint } from '../../raft/texts/whole-node.en.ts';
import type { en } from './en.ts';
import { events } from './events.ja.ts';
import { mistakes } from './mistakes.ja.ts';

const clusterHint =
  'この実行では、ほかのステージは正しく動いています。ノードがスナップショットを作る、取り込む、復元するたびに、`lastApplied`、`commitIndex`、`state.kv.machine` のフィールドを確かめてください。用意されたコードはロックなどのフィールドを `machine` に加えるので、それらも残す必要があります。';

export const ja: Translation<typeof en> = {
  title: 'スナップショット',
  milestones: {
    content: {
      title: 'スナップショットには、すべてのデータとクラスターのメンバーが入る',
      rule: 'Raft §7。クライアントのセッションは §8',
      hints: [
        '再起動したノードは、スナップショットからキーと値を読み込みます。削除したエントリからは、ほかに何が分かっていましたか。',
        '次のスナップショットの時期は、前のスナップショットより後のエントリの数で決まります。スナップショットが表すのは、最後に適用したエントリの時点です。そのインデックスとターム、その時点のメンバー、クライアントのセッションを含むデータ全体が入ります。',
        '前のスナップショットの後に `state.compactAfter` 個のエントリを適用するまでは、`null` を返します。その後は、`state.lastApplied`、そのエントリのターム、`state.kv.machine` 全体を返します。`membersAt` にも同じインデックスを渡し、それより後のメンバー変更を除きます。',
      ],
    },
    'last-included': {
      title: 'スナップショットは、含まれる最後のエントリを正しく示す',
      rule: 'Raft §7「last included index / term」',
      hints: [
        'スナップショットには `lastIndex` と `lastTerm` があります。どのエントリの値ですか。',
        'データに反映された最後のエントリの値です。エントリのタームは作られたときのままなので、現在のタームより小さいことがあります。',
        '`take` では、`state.lastApplied` と、ログにあるそのエントリのタームを使ってください。`onWritten` では、どちらも `state` ではなくスナップショットから読みます。',
      ],
    },
    compaction: {
      title: 'スナップショットより後のエントリは、すべてログに残る',
      rule: 'Raft §7、図 12',
      hints: [
        'スナップショットが置き換えるのは `snapshot.lastIndex` までのエントリです。新しいログにはどのエントリが入りますか。',
        'スナップショットを書いている間にもエントリが届き、まだコミットされていないものもあります。新しいログは、`state` でもディスクでも、それらをすべて残します。',
        'スナップショットと、その `lastIndex` より後のすべてのエントリから、`logAfter` で新しいログを作ってください。`state.log` と `state.snapshot` を設定し、両方を 1 回の呼び出しで保存します。',
      ],
    },
    restart: {
      title: '再起動したノードは、スナップショットと残りのログから再開する',
      rule: 'Raft §7、図 2「Volatile state on all servers」',
      hints: [
        'クラッシュの後、ノードにはスナップショットとその後のエントリがあります。それぞれをどう使いますか。',
        '削除したエントリの結果は、すでにデータに入っています。次に適用するのはどのエントリですか。それがコミット済みかどうか、ノードに分かりますか。',
        '`chunks` から `state.kv.machine` を設定します。`state.lastApplied` と `state.commitIndex` は、どちらも `snapshot.lastIndex` にします。',
      ],
    },
    install: {
      title: '大きく遅れたフォロワーは、リーダーのスナップショットを取り込む',
      rule: 'Raft §7、図 13「InstallSnapshot RPC」',
      hints: [
        'ステップ 4 の例を順に見てください。スナップショットが置き換える内容をすでに全部持っているのは、どのフォロワーですか。',
        'リーダーはスナップショットをそのまま送り、フォロワーは必ず返信します。あるインデックスまで 2 つのログが等しいかは、1 回の比較で分かります。フォロワーは、どのエントリを比べられますか。それが違うとき、後ろのエントリがリーダーと同じことはありえますか。',
        '`sendSnapshot` は、ステップ 4 から写してください。`onInstallSnapshot` では、`termAt(state.log, snapshot.lastIndex)` が `snapshot.lastTerm` なら、ログもデータも残します。そうでなければ、`state.snapshot` を設定し、`state.log` を `logAfter(snapshot, [])` にして両方を保存し、再起動のときと同じように復元します。どちらの場合も、成功と `lastIndex` を返信します。',
      ],
    },
    'outdated-snapshot': {
      title: '古いスナップショットを受け取っても、何も変わらない',
      rule: 'Raft §7、図 13「InstallSnapshot RPC」受信側 1 と 6',
      hints: [
        'スナップショットは、交代済みのリーダーから届くことも、遅れて届くこともあります。それぞれ、どの数で分かりますか。',
        '交代済みのリーダーはタームが小さいので、あなたのタームを知らせる必要があります。遅れたスナップショットは、あなたがすでに持っているエントリで終わっています。',
        '`message.term` が自分のタームより小さければ、ステップ 5 の返信を送り、何も変えずに戻ってください。スナップショットの最後のエントリがログにあれば、ログ、データ、2 つのインデックスをそのままにして、成功を返信します。',
      ],
    },
    chunks: {
      title: '一部が失われても、重複しても、順序が変わっても、正しく取り込む',
      rule: 'Raft §7、図 13「offset」「data」「done」',
      hints: [
        '同じ部分が 2 回届くことがあります。どうすれば見分けられますか。',
        '保存済みの部分の数が、フォロワーが次に必要とする部分の番号です。ただし、この数も、リーダーが覚えている要求も、1 台のフォロワーと、1 台のリーダーの 1 つのスナップショットについてのものです。',
        'タームか `lastIndex` が変わったら、部分のリストを新しく始めてください。次の番号の部分だけを追加し、すべてそろうまで、足りない最初の部分を要求して戻ります。そろったら、すべての部分を取り込みます。リーダーは、そのフォロワーがこのスナップショットについて最後に要求した部分を送り、要求がなければ部分 0 を送ります。',
      ],
    },
    'random-faults': {
      title: 'ランダムな実行で、クライアントからは正しい 1 つのストアに見える',
      rule: 'Raft 図 3、§7、§8「linearizable semantics」',
      hints: [
        'イベントを最後から読んでください。データが最初に間違ったのはどのノードですか。',
        'そのノードが最後に書いた、または取り込んだスナップショットを探してください。その前と後で、ノードの状態はどう変わりましたか。',
        '`--steps` を付けて同じシードを再生してください。そのスナップショットの前後で、`lastApplied`、`commitIndex`、ログの末尾を比べてください。',
      ],
    },
  },
  mistakes: {
    ...raftMistakes,
    ...clients,
    ...store,
    ...mistakes,
    'data-differs': withHint(store['data-differs'], clusterHint),
    'client-without-reply': withHint(clients['client-without-reply'], clusterHint),
    'not-linearizable': withHint(clients['not-linearizable'], clusterHint),
  },
  events,
};
