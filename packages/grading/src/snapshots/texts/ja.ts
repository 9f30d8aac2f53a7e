/** All texts of stage 07 in Japanese. */
import { clients } from '../../kv-store/texts/clients.ja.ts';
import { store } from '../../kv-store/texts/store.ja.ts';
import { raftMistakes } from '../../raft/texts/ja.ts';
import type { Translation } from '../../texts/texts.ts';
import type { en } from './en.ts';

const snapshotUpTo = (index: number): string => (index ? `エントリ ${index} まで` : '「なし」');

export const ja: Translation<typeof en> = {
  title: 'スナップショット',
  milestones: {
    content: {
      title: 'スナップショットには、すべてのデータとクラスターのメンバーが入る',
      rule: 'Raft §7。クライアントのセッションは §8',
      hints: [
        '再起動したノードに残るのは、スナップショットとその後のエントリだけです。削除したエントリからは、ほかに何が分かっていましたか。',
        '返信を受け取れなかったクライアントは、同じ書き込みを送り直します。2 回実行されるのを防いでいるのは、`state.kv.machine` のどの部分ですか。',
        'ログには、まだコミットされていないメンバー変更が入っていることがあります。`membersAt` の 2 番目の引数は何をしますか。',
      ],
    },
    'last-included': {
      title: 'スナップショットは、含まれる最後のエントリを正しく示す',
      rule: 'Raft §7「last included index / term」',
      hints: [
        '図 12 のスナップショットには 2 つの数が付いています。どのエントリの数ですか。',
        'エントリのタームは、作られたときのまま変わりません。どこから読み取りますか。',
        '`take` から `onWritten` までの間にも、ノードはエントリを適用します。そのとき新しすぎる値になるのはどれですか。',
      ],
    },
    compaction: {
      title: 'スナップショットより後のエントリは、すべてログに残る',
      rule: 'Raft §7、図 12',
      hints: [
        'スナップショットが置き換えるのは `snapshot.lastIndex` までのエントリです。新しいログにはどのエントリが入りますか。',
        'スナップショットを書いている間にもエントリが届き、まだコミットされていないものもあります。それらはログに残っていますか。',
        'ほかのステージは、どのエントリも元のインデックスで読みます。そのようなログを作る関数は `@weekend/raft` のどれですか。',
      ],
    },
    restart: {
      title: '再起動したノードは、スナップショットと残りのログから再開する',
      rule: 'Raft §7、図 2「Volatile state on all servers」',
      hints: [
        'クラッシュの後、ノードにはスナップショットとその後のエントリがあります。それぞれをどう使いますか。',
        '削除したエントリの結果は、すでにデータに入っています。次に適用するのはどのエントリですか。',
        '図 2 には、どのサーバーもメモリーに持つインデックスが 2 つあります。スナップショットから再起動した直後の値はいくつですか。',
      ],
    },
    install: {
      title: '大きく遅れたフォロワーは、リーダーのスナップショットを取り込む',
      rule: 'Raft §7、図 13「InstallSnapshot RPC」',
      hints: [
        '図 13 の受信側の規則 6 から 8 を読んでください。ログを削除するかどうかは、何によって決まりますか。',
        'フォロワーは、スナップショットより後のエントリも保存済みと返信しているかもしれません。それを削除すると、コミット済みのエントリはどうなりますか。',
        '`lastIndex` のエントリとスナップショットを比べてください。タームが同じなら、それより前の部分について何が言えますか。',
      ],
    },
    'outdated-snapshot': {
      title: '古いスナップショットを受け取っても、何も変わらない',
      rule: 'Raft §7、図 13「InstallSnapshot RPC」受信側 1',
      hints: [
        'スナップショットは遅れて届くことがあります。ノードのデータのほうが新しいことは、どの数で分かりますか。',
        '図 13 の受信側 1 は、メッセージのタームについての規則です。古いリーダーには何を知らせる必要がありますか。',
        'リーダーは、フォロワーが確認するまでスナップショットを送り続けます。すでに全部持っているノードは何と返信しますか。',
      ],
    },
    chunks: {
      title: '一部が失われても、重複しても、順序が変わっても、正しく取り込む',
      rule: 'Raft §7、図 13「offset」「data」「done」',
      hints: [
        '同じ部分が 2 回届くことがあります。どうすれば見分けられますか。',
        '前のスナップショットの一部が届く前に、新しいスナップショットの送信が始まることがあります。どう区別しますか。',
        '再起動したフォロワーは、メモリーにあった部分を失っています。次に送る部分を、リーダーはどうやって知りますか。',
      ],
    },
    'random-faults': {
      title: 'どんな障害が重なっても、クライアントからは正しい 1 つのストアに見える',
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
    'no-snapshot': ({ node, applied, limit }) => ({
      found: `${node} は、スナップショットに入っていないエントリを ${applied} 個適用しましたが、新しいスナップショットを作りませんでした。`,
      expected: `スナップショットを作ります。適用したエントリが ${limit} 個あれば十分です（\`state.compactAfter\`）。`,
      rule: 'Raft §7「スナップショットを作る時期」',
      hint: 'ここで `take` が `null` を返すのは、どの条件のためですか。前のスナップショットの後に適用したエントリの数だけで決めてください。',
    }),
    'too-early': ({ node, applied, limit }) => ({
      found: `${node} は、新しいエントリを ${applied} 個適用しただけでスナップショットを作りました。`,
      expected: `前のスナップショットの後に、約 ${limit} 個適用してから作ります（\`state.compactAfter\`）。毎回すべてのデータを書くからです。`,
      rule: 'Raft §7「スナップショットを作る時期」',
      hint: '適用したエントリのうち、前のスナップショットに入っているのはどれですか。残りの数を `state.compactAfter` と比べてください。',
    }),
    'snapshot-data': ({ node, index, field }) => ({
      found: `${node} はエントリ ${index} を適用した後にスナップショットを作りました。その \`machine.${field}\` がないか、間違っています。`,
      expected: '`state.kv.machine` 全体が入ります。元になったエントリは削除されるからです。',
      hint: 'スナップショットには、`lastIndex` の時点の `state.kv.machine` のフィールドがすべて入っていますか。',
    }),
    'snapshot-member-field': ({ node, index, field, found, expected }) => ({
      found: `${node} はエントリ ${index} までのスナップショットを作りました。その \`members.${field}\` は ${found} です。`,
      expected: `\`members.${field}\` は、エントリ ${index} の時点と同じ ${expected} です。`,
      hint: 'スナップショットの最後のエントリの時点の投票者と学習者はどれですか。`membersAt` の 2 番目の引数を見てください。',
    }),
    'wrong-last-index': ({ node, found, expected }) => ({
      found: `${node} はエントリ ${expected} まで適用しましたが、スナップショットの最後のインデックスは${found === null ? 'ありません' : ` ${found} です`}。`,
      expected: `${expected} です。データに結果が入っている最後のエントリだからです。`,
    }),
    'wrong-last-term': ({ node, index, found, expected }) => ({
      found: `${node} のスナップショットに含まれる最後のエントリは ${index} ですが、\`lastTerm\` は${found === null ? 'ありません' : ` ${found} です`}。`,
      expected: `そのエントリのタームである ${expected} です。`,
      hint: 'エントリのタームは、作られたときのまま変わりません。どこから読み取りますか。',
    }),
    'snapshot-not-saved': ({ node, saved, lastIndex }) => ({
      found: `${node} はエントリ ${lastIndex} までのスナップショットを書きましたが、ディスクにある${saved === null ? 'スナップショットはありません' : `のはエントリ ${saved} までのものです`}。`,
      expected: '`onWritten` が受け取ったスナップショットを、そのまま保存します。',
      hint: '同じスナップショットを、変更せずに `state.snapshot` と `world.save` の両方に渡していますか。',
    }),
    'log-length': ({ node, found, expected, lastIndex }) => ({
      found: `${node} のログの末尾はエントリ ${expected} でした。エントリ ${lastIndex} までのスナップショットを書き終えると、末尾はエントリ ${found} になりました。`,
      expected: `末尾は ${expected} のままです。後のエントリは残り、どのエントリのインデックスも変わりません。`,
      hint: '`logAfter` にどのエントリを渡していますか。必要なのは、`snapshot.lastIndex` より後のエントリすべてです。',
    }),
    'later-entry-changed': ({ node, index, lastIndex }) => ({
      found: `${node} がログをエントリ ${lastIndex} まで圧縮すると、エントリ ${index} が別のものに変わりました。`,
      expected: `元のエントリのままです。スナップショットは ${lastIndex} で終わるからです。`,
    }),
    'not-compacted': ({ node, index, lastIndex }) => ({
      found: `${node} にはエントリ ${lastIndex} までのスナップショットがありますが、ログにエントリ ${index} のコマンドが残っています。`,
      expected: 'スナップショットに入っているエントリはログから削除します。そうすれば、ログは大きくなり続けません。',
    }),
    'disk-differs': ({ node, onDisk, inMemory }) => ({
      found: `${node} のログの末尾は、メモリーでは ${inMemory}、ディスクでは ${onDisk} です。`,
      expected: 'どちらも同じログです。ノードはこの直後にクラッシュするかもしれません。',
      hint: 'クラッシュの後に残るのは、保存したものだけです。ログを変えるたびに保存していますか。',
    }),
    'snapshot-differs': ({ node, onDisk, inMemory }) => ({
      found: `${node} のスナップショットは、\`state.snapshot\` では${snapshotUpTo(inMemory)}、ディスクでは${snapshotUpTo(onDisk)}です。`,
      expected: 'どちらも同じスナップショットです。ログはその続きから始まるからです。',
      hint: '同じスナップショットを、変更せずに `state.snapshot` と `world.save` の両方に渡していますか。',
    }),
    'entry-on-disk-differs': ({ node, index }) => ({
      found: `${node} のエントリ ${index} のタームが、メモリーとディスクで違います。`,
      expected: 'どちらも同じログです。ノードはこの直後にクラッシュするかもしれません。',
      hint: 'クラッシュの後に残るのは、保存したものだけです。ログを変えるたびに保存していますか。',
    }),
    'not-restored': ({ node, field, found, expected }) => ({
      found: `${node} はエントリ ${expected} までのスナップショットから起動しましたが、\`${field}\` は${found === null ? 'ありません' : ` ${found} です`}。`,
      expected: `スナップショットの最後のエントリである ${expected} です。`,
      hint: '再起動の後、`lastApplied` と `commitIndex` にどの値を入れていますか。',
    }),
    'wrong-data': ({ node, field, lastApplied }) => ({
      found: `${node} の \`lastApplied\` は ${lastApplied} ですが、\`state.kv.machine.${field}\` はそこまでのエントリの結果と違います。`,
      expected: '`lastApplied` までの各エントリを 1 回ずつ適用した結果です。ほかのエントリの結果は入りません。',
      hint: '`state.kv.machine` の全体と `lastApplied` を一緒に設定していますか。データは、1 つのスナップショットの全部分を 1 回ずつ順に並べたものですか。',
    }),
    'applied-uncommitted': ({ node, lastApplied, commitIndex }) => ({
      found: `${node} の \`lastApplied\` は ${lastApplied}、\`commitIndex\` は ${commitIndex} です。`,
      expected: '`commitIndex` は `lastApplied` 以上です。適用するのはコミット済みのエントリだけだからです。',
      hint: 'スナップショットの中身は、コミットされ、適用されたエントリです。それを表す 2 つのインデックスはどれですか。',
    }),
    'wrong-entry': ({ node, index, found, expected }) => ({
      found: `リーダーのログでは、エントリ ${index} のタームは ${expected} です。${node} のログでは${found === null ? '見つかりません' : `ターム ${found} になっています`}。`,
      expected: `ターム ${expected} のエントリ ${index} を保存しています。リーダーに保存済みと返信したエントリは、残す必要があります。`,
      hint: '`logAfter` にどのエントリを渡していますか。元のログを残すのはどんなときですか。',
    }),
    'not-installed': ({ node, lastIndex, matched, lastApplied }) => ({
      found: `リーダーは、エントリ ${lastIndex} までのスナップショットのうち、求められた部分を ${node} に送りました。\`lastApplied\` は ${lastApplied} で、${matched === null ? '成功の AppendEntriesReply はありません' : `返信の \`matchIndex\` は ${matched} です`}。`,
      expected: `データはエントリ ${lastIndex} までになります。リーダーがその続きを送れるように、このインデックスで成功の AppendEntriesReply を返します。`,
      hint: '`onInstallSnapshot` が、このスナップショットを誤って無視していませんか。どの返信も足りない最初の部分を要求していますか。最後の部分の後で、何を取り込み、何を返信しますか。',
    }),
    'conflict-kept': ({ node, lastIndex, found }) => ({
      found: `${node} はエントリ ${lastIndex} までのスナップショットを取り込みました。リーダーのこのエントリはログになかったのに、ログは ${found} で終わっています。`,
      expected: `末尾は ${lastIndex} です。その後のエントリは別の履歴のものなので、削除します（規則 7）。`,
    }),
    'acknowledged-lost': ({ node, lastIndex, found, expected }) => ({
      found: `${node} はエントリ ${expected} まで保存していました。ログと一致するエントリ ${lastIndex} までのスナップショットが届くと、ログの末尾は ${found} になりました。`,
      expected:
        '後のエントリはすべて残します（規則 6）。保存済みと返信したので、リーダーがコミットしたかもしれません。',
    }),
    'parts-missing': ({ node, peer, lastIndex, received, count, rounds }) => ({
      found: `${peer} には ${node} のスナップショット（エントリ ${lastIndex} まで）が必要です。ハートビート ${rounds} 回の後も、${count} 個の部分のうち ${received} 個しかありません。`,
      expected: 'フォロワーが次に必要とする部分を、全部そろうまで送ります。',
      hint: '`sendSnapshot` は、どのフォロワーにも最後に要求された部分を送っていますか。フォロワーは、再起動することも、2 つ目のスナップショットを必要とすることもあります。',
    }),
    'needless-parts': ({ node, peer, receivers }) => ({
      found: `${node} は 1 回の処理で、スナップショットの部分を ${receivers.join('、次に ')} に送りました。`,
      expected: `各部分は大きいので、${peer} だけに、多くても 1 つ送ります。`,
      hint: 'どの行が、何回、どのノードに部分を送っていますか。`sendSnapshot` は部分ごとに呼ばれます。',
    }),
    'wrong-first-part': ({ node, peer, chunk }) => ({
      found: `${node} は、${peer} へのスナップショットを \`chunk\` ${chunk} から送り始めました。`,
      expected: '`chunk` 0 から送ります。このフォロワーには、このスナップショットの部分がまだありません。',
      hint: '`nextChunk` から読んだ番号は、このフォロワーの、このスナップショットについてのものですか。',
    }),
    'wrong-message-field': ({ node, field, part }) => ({
      found: `${node} が送ったスナップショットの ${part} 番目の部分で、メッセージの \`${field}\` が間違っています。`,
      expected: '図 13 の引数を、`state` とディスクのスナップショットから設定します。',
      hint: '送った InstallSnapshot を、`@weekend/raft` の型とフィールドごとに比べてください。部分の番号は 0 から始まります。',
    }),
    'wrong-reply-field': ({ node, field, part }) => ({
      found: `${node} はスナップショットの ${part} 番目の部分を受け取りましたが、返信の \`${field}\` が間違っています。`,
      expected: '自分のタームと、この部分が属するスナップショットの `lastIndex` を返します。',
      hint: '返信の各フィールドは、どこから取った値ですか。保存してある部分は、別のスナップショットやタームのものかもしれません。',
    }),
    'does-not-continue': ({ node, lastIndex, sent }) => ({
      found: `フォロワーは ${node} のスナップショットをエントリ ${lastIndex} まで取り込んだと返信しましたが、${node} が次に送ったのは${sent === null ? '何もありません' : ` ${sent} です`}。`,
      expected: `エントリ ${lastIndex} より後を、AppendEntries で送ります。`,
    }),
    'part-skipped': ({ node, requested, missing }) => ({
      found: `${node} はスナップショットの ${requested + 1} 番目の部分（\`nextChunk\` ${requested}）を要求しましたが、${missing + 1} 番目の部分をまだ受け取っていません。`,
      expected: '`nextChunk` で、足りない最初の部分を要求します。リーダーは、フォロワーが要求した部分だけを送ります。',
      hint: '`nextChunk` をどう計算していますか。部分は、2 回届くことも、早く届くことも、別のスナップショットのものであることもあります。',
    }),
    'data-went-back': ({ node, lastIndex, before, found }) => ({
      found: `${node} はエントリ ${before} まで適用していました。エントリ ${lastIndex} までのスナップショットを処理すると、\`lastApplied\` は ${found} になりました。`,
      expected: `${before} 以上です。そうでないと、クライアントは前より古いデータを読みます。`,
      rule: 'Raft 図 2「lastApplied」（単調に増加）',
      hint: 'ノードは、スナップショットより先まで適用しているかもしれません。それでもデータを置き換えているのはどの行ですか。',
    }),
    'vote-lost': ({ node, term, voted }) => ({
      found: `${node} はターム ${term} で ${voted} に投票しました。スナップショットを処理すると、この投票がディスクからなくなりました。`,
      expected:
        'タームが終わるまで、同じ `votedFor` です。そうでないと、ノードが 2 回投票し、1 つのタームに 2 つのリーダーが生まれます。',
      rule: 'Raft 図 2「Persistent state on all servers」',
      hint: '`votedFor` や `currentTerm` を変更、保存しているのはどの行ですか。',
    }),
    'outdated-not-acknowledged': ({ node, lastIndex, applied, matched }) => ({
      found: `${node} が ${applied} 個のエントリを適用した後に、エントリ ${lastIndex} までのスナップショットが届きました。${matched === null ? '成功の AppendEntriesReply は返ってきません' : `返信の \`matchIndex\` は ${matched} です`}。`,
      expected: `\`matchIndex\` が ${lastIndex} の、成功の AppendEntriesReply を返します。そうしないと、リーダーは同じスナップショットを送り続けます。`,
      hint: 'リーダーは、フォロワーが確認するまでスナップショットを送り続けます。すでに全部持っているノードは何と返信しますか。',
    }),
    'outdated-changes': ({ node, field, lastIndex }) => ({
      found: `${node} がエントリ ${lastIndex} までの古いスナップショットを受け取ると、${field === 'timer' ? '選挙タイマー' : `\`state.${field}\` `}が変わりました。`,
      expected: '送信元のタームが古い場合と、そのエントリを適用済みの場合は、何も変えません。',
      hint: '何かを変える前に、メッセージのタームと `lastIndex` の両方を確認していますか。',
    }),
    'outdated-leader-unaware': ({ node, oldTerm, term }) => ({
      found: `ターム ${oldTerm} のリーダーが ${node} にスナップショットの一部分を送りました。${node} は、自分のターム ${term} を入れた InstallSnapshotReply を返しませんでした。`,
      expected: `ターム ${term} を返信します。古いリーダーはそれを受け取るとフォロワーになります。`,
      hint: 'メッセージのタームを最初に確認していますか（図 13 の受信側 1）。古いリーダーには何を返信しますか。',
    }),
    'acknowledged-missing': ({ node, index }) => ({
      found: `${node} は、エントリ ${index} までリーダーのログと一致すると返信しましたが、そこに別のエントリがあるか、何もありません。`,
      expected: '両方のログが一致するところまでのインデックスです。リーダーはこの返信を数えてコミットします。',
      hint: '`matchIndex` にどのインデックスを送っていますか。そのエントリを取り込むか、タームを比べるかしましたか。',
    }),
  },
};
