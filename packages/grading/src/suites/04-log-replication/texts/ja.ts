/** All texts of stage 04 in Japanese. */

import type { Translation } from '../../../texts/texts.ts';
import { raftMistakes } from '../../raft/texts/ja.ts';
import { wholeNodeMistakes } from '../../raft/texts/whole-node.ja.ts';
import type { en } from './en.ts';
import { followers } from './followers.ja.ts';
import { leaders } from './leaders.ja.ts';
import { runs } from './runs.ja.ts';

export const ja: Translation<typeof en> = {
  title: 'ログ複製',
  milestones: {
    'leader-appends': {
      title: 'クライアントのコマンドをログに追加するのはリーダーだけ',
      rule: 'Raft §5.3、図 2「Rules for Leaders」',
      hints: [
        '`onCommand` は、リーダーでは何をすべきですか。リーダーでないノードではどうですか。',
        '追加するのはリーダーだけです。新しいエントリは現在のタームを持ち、最後のエントリの後に入ります。呼び出し元には、そのインデックスが必要です。',
        'リーダーでなければ `null` を返します。リーダーなら、`state.currentTerm` を持つエントリで `replaceAfter(state.log, lastIndex(state.log), [entry])` の結果を保存します。その後で `lastIndex(state.log)` を返します。',
      ],
    },
    'consistency-check': {
      title: 'リーダーとログが一致する位置にだけエントリを受け入れる',
      rule: 'Raft §5.3、図 2「AppendEntries RPC」受信側の規則 1、2',
      hints: [
        'ステップ 2 の例を順に見てください。拒否すべきフォロワーはどれで、それぞれ何からそれがわかりますか。',
        '拒否する理由は 2 つです。送信元が古いタームのリーダーであるときと、新しいエントリの直前のエントリをフォロワーが持っていないときです。`prevLogIndex` と `prevLogTerm` が、そのエントリを表します。',
        '`message.term` が `state.currentTerm` より小さいか、`termAt(state.log, message.prevLogIndex)` が `message.prevLogTerm` と違えば、拒否して return します。それ以外は `prevLogIndex` の後にエントリを保存し、`matchIndex` を `prevLogIndex + entries.length` にして返信します。',
      ],
    },
    'appends-what-is-new': {
      title: '新しいエントリを保存し、遅れたメッセージでもエントリを失わない',
      rule: 'Raft §5.3、図 2「AppendEntries RPC」受信側の規則 3、4',
      hints: [
        '遅れて届いたメッセージは、フォロワーがすでに持っているエントリの一部しか含まないことがあります。そのとき、コードはどのエントリを削除しますか。',
        'インデックスとタームが同じなら、同じエントリです。そのため、ログを変えてよいのは、エントリがないか、メッセージとタームが違う最初のインデックスからだけです。',
        '`termAt(state.log, prevLogIndex + 1 + i)` が `entries[i].term` と違う最初の `i` を探します。見つかったときだけ、`replaceAfter(state.log, prevLogIndex + i, entries.slice(i))` の結果を保存します。',
      ],
    },
    'follower-commits': {
      title: 'フォロワーは、リーダーがコミットしたものをコミットする',
      rule: 'Raft §5.3、図 2「AppendEntries RPC」受信側の規則 5',
      hints: [
        'リーダーは `message.leaderCommit` までコミットしました。フォロワーのエントリのうち、リーダーと確実に同じなのはどれですか。',
        'メッセージでログの一致がわかるのは、そのメッセージの最後のエントリまでなので、その先をコミットしてはいけません。また、遅れたメッセージでコミットを取り消してはいけません。',
        'メッセージを受け入れるたびに、`leaderCommit` と `prevLogIndex + entries.length` の小さいほうを求めます。それが今の値より大きいときだけ、`state.commitIndex` に代入します。',
      ],
    },
    'unordered-messages': {
      title: '遅延、重複、順序の入れ替わりがあっても正しく動く',
      rule: 'Raft §5.3、図 2「AppendEntries RPC」受信側',
      hints: [
        'イベントの最後のメッセージを見てください。フォロワーがすべきことは、拒否、エントリの保存、返信だけ、のどれですか。',
        '古いリーダーのメッセージで、ログを変えてはいけません。重複したメッセージで、より新しいメッセージの結果を取り消してはいけません。',
        '拒否したときは何も変更しません。メッセージのエントリをすべて持っているなら、ログはそのままにします。`commitIndex` は下げず、返信の `matchIndex` は自分のログではなくメッセージから計算します。',
      ],
    },
    'sends-what-is-missing': {
      title: 'リーダーは、新しいエントリをフォロワーに送る',
      rule: 'Raft §5.3、図 2「AppendEntries RPC」引数',
      hints: [
        'このフォロワーに最初に必要なエントリはどれですか。コードはその数をどこで設定し、どこで読んでいますか。',
        'メッセージのエントリは `nextIndex[peer]` から始まります。`prevLogIndex` と `prevLogTerm` は、リーダーのログでその直前にあるエントリを表します。',
        '`onElected` で、各 `nextIndex` を `lastIndex(state.log) + 1` に、各 `matchIndex` を 0 にします。`sendEntries` では、`prevLogIndex`、`termAt`、`entriesAfter` に `nextIndex[peer] - 1` を使います。エントリがなくてもメッセージを送ります。',
      ],
    },
    'repairs-logs': {
      title: 'リーダーは、食い違ったフォロワーのログを修復する',
      rule: 'Raft §5.3、図 7、図 2「Rules for Leaders」',
      hints: [
        'イベントにある 2 つのログを比べてください。どのインデックスまで一致していますか。リーダーは、その次のエントリを送っていますか。',
        '現在のタームでの拒否は、たいていメッセージの開始位置が後ろすぎたことを意味するので、リーダーは前に戻る必要があります。成功からは、2 つのログがどこまで一致するかがわかります。',
        'リーダーは、現在のタームの返信だけを使います。成功の後は、`matchIndex[from]` を `message.matchIndex` まで、`nextIndex[from]` をその値 + 1 まで上げます。拒否の後は、下げても `matchIndex[from]` より大きい場合に、`nextIndex[from]` を 1 下げます。下げたら、もう一度送ります。',
      ],
    },
    'commits-by-majority': {
      title: 'リーダーは、十分な数のノードが保存したエントリだけをコミットする',
      rule: 'Raft §5.3、図 2「Rules for Leaders」',
      hints: [
        'ステージ 03 で、候補者には何票が必要でしたか。同じ数のノードが保存すると、なぜエントリが守られるのでしょうか。',
        '2 つの過半数には、必ず共通のノードがあります。そこで、エントリを保存しているノードを数えます。リーダーと、`matchIndex` がそのエントリに達したフォロワーです。',
        '`commitIndex` より後の各インデックスで、リーダーを 1、そのインデックス以上の `matchIndex` をそれぞれ 1 と数えます。合計が `state.peers.length + 1` の半分より多く、エントリが現在のタームのものならコミットします。成功の返信のたびと、`onCommand` で行います。',
      ],
    },
    'only-its-own-term': {
      title: 'テストしたリーダー交代で、コミットしたエントリが残る',
      rule: 'Raft §5.4.2、図 8',
      hints: [
        'ステップ 6 の例 C と D では、どちらも過半数がエントリ 1 を持っています。n2 が n3 を拒否するのが D だけなのは、なぜですか。',
        '投票するノードは、まず最後のタームを比べます。そのため、リーダー自身のタームのエントリなら過半数で十分で、そのエントリが前のエントリもすべて守ります。',
        '過半数が保存していて、しかも `termAt(state.log, index)` が `state.currentTerm` と等しいときだけ、`commitIndex` をそのインデックスまで上げます。古いエントリがこの条件を満たさなくても、その後のエントリは調べます。',
      ],
    },
    'random-faults': {
      title: 'ランダムな実行で、すべてのノードが同じログをコミットする',
      rule: 'Raft 図 3（§5.3、§5.4）',
      hints: [
        'イベントを最後から逆に読んでください。どのエントリが問題になっていますか。どのノードがそれを持っていましたか。',
        'リーダーが数えてよいのは、クラッシュしても残るコピーだけです。自分のコピーと、フォロワーがこのタームで確認したコピーです。保存した内容より多くを確認したノードや、早すぎるコミットをしたノードを探してください。',
        '`replaceAfter` の結果は、必ず `world.save` に渡します。`message.term` が現在のタームでない返信は無視します。`matchIndex` に入れるのは、`onElected` での 0 と、成功の返信の値だけにします。',
      ],
    },
    'message-overhead': {
      title: '複製に必要なメッセージは少なく、待機中はハートビートだけ',
      rule: 'Raft §5.3',
      hints: [
        'イベントのメッセージを見てください。フォロワーに新しいものを何も届けていないのはどれですか。',
        'フォロワーが保存して成功を返したエントリは、もう送る必要がありません。また、メッセージを送ると返信が届くので、返信のたびに送るリーダーは止まらなくなります。',
        '成功の返信のたびに `nextIndex` を上げ、`nextIndex` 以降のエントリだけを送ります。自分で `sendEntries` を呼び出すのは、拒否で `nextIndex` を下げたときだけにします。',
      ],
    },
    'small-saves': {
      title: '任意：変わったエントリだけを保存する',
      rule: 'Raft 図 2、Persistent state on all servers',
      hints: [
        '`world.save({ log: state.log })` は、すべてのエントリを書き直します。すでにディスクにあるのはどれですか。',
        '`replaceAfter` が返すのは変更だけ、つまりインデックスとその後のエントリです。ディスクに必要なのはそれだけです。',
        '`onCommand` と `onAppendEntries` では `world.save({ log: replaceAfter(…) })` と書き、`replaceAfter` には新しいエントリだけを渡します。`state.log` 全体の保存はすべて削除します。',
      ],
    },
    'fast-backtracking': {
      title: '任意：少ない往復で、最後に一致するエントリを見つける',
      rule: 'Raft §5.3：任意の最適化（プロトコルの往復を減らす方法）',
      hints: [
        '§5.3 の「If desired, the protocol can be optimized」で始まる段落を読んでください。フォロワーは拒否の返信に何を加えますか。',
        '`AppendEntriesReply` には省略可能なフィールド `conflict` があります。フォロワーが、矛盾したタームとその最初のインデックスを伝えれば、リーダーはそのターム全体を飛ばせます。',
        'ログが一致しないときは、`prevLogIndex` にある自分のタームと、そのタームの最初のインデックスを `conflict` に入れます。ログが短すぎるときは、`null` と「最後のインデックス + 1」にします。リーダーは `nextIndex` を `conflict.index` まで下げ、拒否に `conflict` がなければ 1 だけ下げます。`matchIndex` より大きく保ち、下げたら送り直します。',
      ],
    },
  },
  mistakes: { ...raftMistakes, ...wholeNodeMistakes, ...leaders, ...followers, ...runs },
};
