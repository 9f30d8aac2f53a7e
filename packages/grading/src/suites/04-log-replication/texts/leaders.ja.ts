/** The messages about mistakes of leaders, in Japanese. */

import { list } from '../../../texts/japanese.ts';
import type { MistakesTranslation, MistakeText } from '../../../texts/texts.ts';
import { roles } from '../../raft/texts/ja.ts';
import { content, describeSaved } from './followers.ja.ts';
import { type leaders as en, isKnown, isMisorderedAsText, type NeverSent } from './leaders.en.ts';

export const leaders: MistakesTranslation<typeof en> = {
  'entry-not-saved': ({ node, log, saved }) => ({
    found: `リーダー ${node} のメモリ上のログにはターム ${log} のエントリがありますが、ディスク上の${saved === log ? 'エントリには別のコマンドが入っています' : describeSaved(saved)}。`,
    expected: 'リーダーは、追加したエントリをすべて保存します。',
    hint: '`replaceAfter` の結果を `world.save` に渡していますか。',
  }),
  'new-leader-lost-entries': ({ node, before, after }) => ({
    found: `${node} はログのタームが ${before} のときに当選しましたが、ログのタームが ${after} になっています。`,
    expected: 'どのエントリもすでにコミットされているかもしれないので、新しいリーダーはすべてのエントリを残します。',
    hint: 'リーダーで既存のエントリを変えているのはどの行ですか。`replaceAfter`、`splice`、代入を探してください。',
  }),
  'command-accepted': ({ node, role, index }) => ({
    found: `${node} は${roles[role]}ですが、クライアントのコマンドに \`onCommand\` が ${index} を返しました。`,
    expected: 'コマンドを受け付けるのはリーダーだけなので、null を返します。',
    hint: '`onCommand` はどの役割でも呼ばれます。最初に役割を確認していますか。',
  }),
  'command-appended': ({ node, role, before, after }) => ({
    found: `${node} は${roles[role]}ですが、クライアントのコマンドが届くと、ログのタームが ${before} から ${after} に変わりました。`,
    expected: 'コマンドを追加するのはリーダーだけなので、ログは変わりません。',
    hint: '`onCommand` はどの役割でも呼ばれます。最初に役割を確認していますか。',
  }),
  'appended-command-differs': ({ node, index, path }) => ({
    found: `${node} で、\`onCommand\` はインデックス ${index} を返しました。しかし、このエントリの \`${path}\` は、\`onCommand\` が受け取ったコマンドのものと違います。`,
    expected: '新しいエントリには、コマンド全体をそのまま入れます。ノードが後で適用するのは、エントリの中身だけです。',
    hint: '`onCommand` で新しいコマンドを作っていませんか。どのフィールドを省いたり変えたりしていますか。',
  }),
  'command-not-appended': ({ node, term, end, returned, log }) => ({
    found: `ターム ${term} のリーダー ${node} のログは、インデックス ${end} で終わっていました。クライアントのコマンドが届くと、\`onCommand\` は${returned && typeof returned === 'object' ? 'オブジェクト' : ` ${returned} `}を返し、ログは ${log} になりました。`,
    expected: `コマンドはターム ${term} のエントリ ${end + 1} になり、\`onCommand\` は ${end + 1} を返します。フォロワーは、このログからしかコマンドを受け取れません。`,
    hint:
      returned === null || returned === undefined
        ? `リーダーはすべてのコマンドを受け付けます。\`onCommand\` が${returned === null ? ' null を返す' : '何も返さない'}のはどんなときですか。`
        : returned === end + 1
          ? '現在のタームとクライアントのコマンドを入れたエントリを 1 つ、最後のエントリの後に保存していますか。'
          : 'すべてのコマンドを追加し、そのエントリのインデックスを返していますか。`world.save` の後は、`state.log` にもうそのエントリがあります。',
  }),
  'leader-log-replaced': ({ node, term, before, after }) => ({
    found: `ターム ${term} のリーダー ${node} のログ${before === after ? ` ${before} の中のコマンドが` : `が、${before} から ${after} に`}変わりました。`,
    expected: 'リーダーは自分のログに追加するだけです。まだコミットされていないエントリも、変更や削除はしません。',
    rule: 'Leader Append-Only（§5.3）',
    hint: 'リーダーで既存のエントリを変えているのはどの行ですか。`replaceAfter`、`splice`、代入を探してください。',
  }),
  'no-heartbeat-timer': ({ node }) => ({
    found: `リーダー ${node} のハートビートタイマーが動いていません。`,
    expected: 'タイマーは動いています。フレームワークが設定するので、解除しないでください。',
  }),
  'no-append-entries': ({ node, to, event }) => ({
    found: `${event === 'elected' ? `${node} は当選しました` : `リーダー ${node} のハートビートタイマーが切れました`}が、${to} に AppendEntries を送っていません。`,
    expected:
      '新しいエントリがなくても、すべてのフォロワーにメッセージを送ります。届かないと、フォロワーが選挙を始めます。',
    hint: '`sendEntries` が何も送らずに戻るのは、どんなときですか。',
  }),
  'heartbeats-delayed': ({ node, heartbeats }) => ({
    found: `ハートビート 10 回分の時間、リーダー ${node} に返信が届き続けました。その間に送ったハートビートは ${heartbeats} 回だけです。`,
    expected: '間隔ごとにハートビートを送ります。返信が届いても、ハートビートは遅れません。',
    hint: 'タイマー `heartbeat` はどこで設定していますか。設定し直すと、残りの時間は失われます。',
  }),
  'messages-without-end': ({ node, messages, refused }) => ({
    found: `リーダー ${node} は、ハートビートとハートビートの間に ${messages} 通のメッセージを送りました。`,
    expected: 'リーダーは、新しく送るものができるまで待ちます。そうしないと、返信のたびに次のメッセージが送られます。',
    hint: 'リーダーは、どの返信の後でまた送りますか。',
    ...(refused && {
      found: `${refused.follower} は \`prevLogIndex\` ${refused.prevLogIndex} を拒否しましたが、リーダー ${node} はログをさかのぼらず、次のハートビートまでに ${messages} 通のメッセージを送りました。`,
      expected:
        '拒否されたら、`nextIndex` を下げてから送り直します。そうしないと、フォロワーは同じメッセージをまた拒否します。',
      hint: '送り直す前に、`nextIndex[from]` に小さい値を代入していますか。`sendEntries` はその値を使っていますか。',
    }),
  }),
  'sent-to-no-peer': ({ node, to, append }) => ({
    found: `リーダー ${node} は ${to} に${content(append)}を送りました。`,
    expected: 'AppendEntries は、クラスターのほかのノードだけに送ります。',
  }),
  'wrong-sender': ({ node, term, to, append }) => ({
    found: `${node} は ${to} に、\`term\` が ${append.term}、\`leaderId\` が ${append.from} の AppendEntries を送りました。`,
    expected: `\`term\` は ${term}、\`leaderId\` は ${node} です。`,
    hint: '送ったメッセージを、課題のステップ 4 の例と比べてください。',
  }),
  'wrong-previous-entry': ({ node, to, append, expected }) => ({
    found: `リーダー ${node} は、${to} に \`prevLogIndex\` ${append.prevLogIndex}、\`prevLogTerm\` ${append.prevLogTerm} を送りました。`,
    expected:
      expected === null
        ? '`prevLogIndex` は 0 か、リーダーのログにあるエントリのインデックスです。'
        : `\`prevLogTerm\` は ${expected} です（${append.prevLogIndex === 0 ? '直前のエントリがないため' : `エントリ ${append.prevLogIndex} のターム`}）。`,
    hint:
      expected === null
        ? '`prevLogIndex` は、`nextIndex[peer]` の 1 つ前のインデックスですか。`nextIndex` が大きすぎませんか。'
        : '`prevLogTerm` は、この `prevLogIndex` に対する `termAt` の結果ですか。',
  }),
  'wrong-entries': ({ node, to, append, difference: { index, found, expected }, copied }) => ({
    found: `${node} は ${to} に \`prevLogIndex\` ${append.prevLogIndex} の AppendEntries を送りました。エントリ ${index} の位置に、${copied > 0 ? `ログのエントリ ${copied} ` : `ログにないターム ${found} のエントリ`}が入っています。`,
    expected: `${expected === null ? `エントリ ${index} は送りません` : `エントリ ${index}（ターム ${expected}）を送ります`}。\`prevLogIndex\` の直後のエントリを、変更も抜けもなく入れます。下のイベントでも、フォロワーと同じく、メッセージのエントリの番号を \`prevLogIndex\` から数えています。`,
    hint: '`entriesAfter` にこの `prevLogIndex` を渡し、その結果をすべて送っていますか。',
  }),
  'wrong-leader-commit': ({ node, to, append, commit }) => ({
    found: `${node} は ${to} に、\`leaderCommit\` が ${append.leaderCommit} の AppendEntries を送りました。`,
    expected: `\`leaderCommit\` は、自分の \`commitIndex\`（${commit}）以下です。`,
    hint: '送ったメッセージを、課題のステップ 4 の例と比べてください。',
  }),
  'entries-sent-again': ({ node, to, append }) => ({
    found: `${to} はログ全体を保存し、成功を返しました。何回もハートビートを送った後も、${node} は${content(append)}を送り続けています。`,
    expected: 'エントリのないハートビートを送ります。',
    hint: '成功の返信のたびに `nextIndex` を上げ、`sendEntries` でそれを使っていますか。',
  }),
  'entry-never-sent': (values) => {
    const { node, follower, index, heartbeats, last } = values;
    return {
      found: `リーダー ${node} のハートビート ${heartbeats} 回の後も、${follower} にはリーダーのエントリ ${index} がありません。${isKnown(last) ? `最後のメッセージは${content(last)}（\`prevLogIndex\` ${last.prevLogIndex}）でした。` : ''}${last === null ? `${follower} にはもうメッセージを送っていません。` : ''}`,
      ...explainLag(values),
    };
  },
  'old-reply-counted': ({ node, follower, term, replyTerm, matchIndex }) => ({
    found: `${node} はターム ${term} のリーダーです。${follower} からターム ${replyTerm} の返信が遅れて届くと、${node} はその \`matchIndex\` を ${matchIndex} に上げました。`,
    expected: `ターム ${replyTerm} の後でどちらのログも変わっているかもしれないので、この返信は無視します。そうしないと、${follower} にないエントリまで数えてしまい、コミットした書き込みが失われるおそれがあります。`,
    hint: '`message.term` が現在のタームでないとき、`onAppendEntriesReply` は必ず return していますか。',
    instead: `${node} がこの返信を無視する`,
  }),
  'committed-without-majority': ({ node, term, size, index, holders }) => ({
    found: `ターム ${term} のリーダー ${node} は、${size} ノードのクラスターでエントリ ${index} をコミットしました。数えてよいノードは${holders.length === 0 ? 'ありません' : ` ${list(holders)} だけです`}。`,
    expected: `${size} ノードのうち ${Math.floor(size / 2) + 1} ノードが保存するまで待ちます。そうしないと、次のリーダーがこのエントリを持っていないことがあります。リーダーは保存した後に、フォロワーはこのタームで成功を返した後に数えます。${2 * holders.length === size ? 'ちょうど半数は、過半数ではありません。' : ''}`,
    rule: 'Raft §5.3：リーダーは、自分のタームのエントリを過半数が保存したらコミットする',
    hint: 'コードはどのノードを数え、いくつを必要としていますか。`matchIndex` には、各フォロワーがこのタームで確認した値だけが入っていますか。',
  }),
  'committed-older-term': ({ node, term, index, entryTerm }) => ({
    found: `${node} はターム ${term} のリーダーです。エントリ ${index} は古いターム ${entryTerm} のもので、過半数にはありますが、全ノードにはありません。${node} はこのエントリをコミットしました。`,
    expected: `ターム ${term} のエントリを過半数が保存するまで待ちます。それまでは、ログの最後のタームが ${entryTerm} より大きいノードが、エントリ ${index} を持たないまま当選し、上書きするおそれがあります。`,
    rule: 'Raft §5.4.2、図 8',
    hint: 'この実行を、ステップ 6 の例 C、D と比べてください。まだ当選できるのはどのノードですか。それはなぜですか。',
  }),
  'entry-with-new-term': ({ node, index, term, found }) => ({
    found: `${node} は、ターム ${term} のエントリ ${index} を持ってリーダーになりました。そのエントリをターム ${found} として送りました。`,
    expected: 'エントリのタームは変わりません。元のタームがなければ、どのエントリかをノードが見分けられません。',
    rule: 'Raft §5.4.2：エントリは元のタームを保つ',
    hint: 'リーダーがエントリを作る場所と、コピーするだけの場所はどこですか。タームを設定しているのはどちらですか。',
  }),
  'majority-not-committed': ({ node, size, index, commit, last = index, holders }) => ({
    found: `${size === 1 ? `クラスターのノードはリーダー ${node} だけです。${node} はエントリ ${index} を追加しました` : `${size} ノードの過半数がエントリ ${index} を保存し、リーダー ${node} もそれを知っています`}が、\`commitIndex\` は ${commit} です。${last > index ? `${node} のログはエントリ ${last} まで続いています。` : ''}`,
    expected: `${holders && size > 1 ? `${list(holders)} で` : 'これで'}過半数なので、\`commitIndex\` は ${index} になります。エントリ ${index} は、リーダー自身のタームのものです。`,
    hint:
      size === 1
        ? 'ノードが 1 つなら、返信は届きません。`onCommand` でコミットしていますか。1 ノードで過半数になる数え方ですか。'
        : `成功の返信のたびに、コミットを試していますか。\`matchIndex\` はどんな値で、コードはどのインデックスを選んでいますか。リーダーを含めて、何ノードがそのインデックスを保存していることを求めていますか。${isMisorderedAsText(index, last) ? `\`sort()\` を使うなら、比較関数を渡してください。渡さないと、${last} が ${index} より前になります。` : ''}`,
  }),
  'commit-not-announced': ({ node, index, follower, known, heartbeats, sent, despite }) => ({
    found: `リーダー ${node} はエントリ ${index} をコミットしました。${despite === 'restart' ? `その後 ${follower} が再起動し、\`commitIndex\` は 0 に戻りました。` : ''}${despite === 'writes' ? 'その後、毎回のハートビートの前に新しい書き込みが届きました。' : ''}ハートビート ${heartbeats} 回の後も、${follower} が知っているのは ${known} までです。${typeof sent === 'number' ? `${follower} への最後の AppendEntries の \`leaderCommit\` は ${sent} でした。` : ''}`,
    expected: `${follower} も \`commitIndex\` ${index} を知ります。リーダーは、すべてのメッセージの \`leaderCommit\` でこれを送ります。`,
    hint: 'ハートビートも含めて、`leaderCommit` にどの値を送っていますか。',
    instead: `\`leaderCommit\` は ${index}${despite === 'writes' ? ' 以上' : ''}`,
  }),
  'older-entries-not-committed': ({ node, index, commit }) => ({
    found: `リーダー ${node} と同じタームのエントリ ${index} を過半数が保存しましたが、\`commitIndex\` は ${commit} です。`,
    expected: `\`commitIndex\` は ${index} になります。現在のタームのエントリは、前のエントリのタームに関係なく、過半数が保存すればコミットされます。`,
    hint: 'どのエントリのタームを確認していますか。現在のタームのエントリに届く前に、古いエントリで止まっていませんか。',
  }),
};

function explainLag(values: NeverSent): Omit<MistakeText, 'found'> {
  const { node, follower, index, last, overcounted, next, ignoresNextIndex, isReelected } = values;
  const reset = isReelected ? '`state` にフィールドを追加した場合、`onElected` で初期化していますか。' : '';
  if (overcounted)
    return {
      expected: `${follower} の \`matchIndex\` は ${overcounted.acknowledged} です。${node} は ${overcounted.matchIndex} にしたので、${follower} が確認していないエントリまで数えています。`,
      hint: overcounted.isInitial
        ? '`onElected` は `matchIndex` をいくつにしていますか。'
        : `\`matchIndex[from]\` を上げるのは成功の返信のときだけで、上限は \`message.matchIndex\` ですか。${reset}`,
    };
  if (ignoresNextIndex)
    return {
      expected: `メッセージは、${follower} の \`nextIndex\` から始めます。${last && last.prevLogIndex < index ? `このテストでは、${follower} は長いメッセージの最初の部分だけを受け取ります。` : ''}`,
      hint: '`sendEntries` は、`prevLogIndex`、`prevLogTerm`、`entries` に `nextIndex[peer]` の 1 つ前のインデックスを使っていますか。',
    };
  if (next)
    return {
      expected: `\`nextIndex\` を ${next} から ${index} に上げます。${follower} は長いメッセージの最初の部分だけを受け取り、エントリ ${index - 1} までを保存して成功を返しました。`,
      hint: `成功の返信のたびに、\`nextIndex[from]\` を上げていますか。${reset}`,
    };
  if (last && last.prevLogIndex >= index)
    return {
      expected: `${follower} はそれより大きい値を拒否するので、\`prevLogIndex\` ${index - 1} まで戻ります。`,
      hint: `それぞれの返信の後、\`nextIndex[from]\` はいくつですか。拒否のたびに下がり、${index} まで戻りますか。${reset}`,
    };
  return {
    expected: `${follower} が成功を返すまで、エントリ ${index} を送ります。そうしないと、${follower} は遅れたままになります。`,
    hint: `\`sendEntries\` で、\`nextIndex[peer]\` は ${index} ですか。メッセージにそのエントリが入っていますか。${reset}`,
  };
}
