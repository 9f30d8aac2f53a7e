/** The mistakes of stage 07 in Japanese. */
import type { MistakesTranslation } from '../../../texts/texts.ts';
import type { FieldValue } from '../wrong-field.ts';
import { type mistakes as en, wrongRestart } from './mistakes.en.ts';

const faults = {
  lost: 'このテストでは、部分がネットワークで失われることがあります。',
  twice: 'フォロワーの返信が 2 回届きました。',
  restart: 'フォロワーは再起動し、受け取った部分を失いました。',
};

const requestHint =
  '`onInstallSnapshotReply` は、どの要求を保存していますか。`sendSnapshot` は、どの要求を読み、どの `chunk` を送っていますか。このスナップショットについての、このフォロワーの最新の要求だけで決めます。';

const dueHint =
  '`state.lastApplied` と、前のスナップショットの末尾（なければ 0）はいくつですか。`take` は、その差が `state.compactAfter` に達したときに限って、必ずスナップショットを返していますか。';

const meanings: Record<string, string> = {
  pairs: '（キー）',
  graves: '（削除したキー）',
  changedAt: '（最後にキーを変更したエントリ）',
};

const named = (field: string): string => `\`${field}\`${meanings[field.split('.').at(-1) ?? ''] ?? ' '}`;

const is = (value: FieldValue): string =>
  value === null ? 'ありません' : `${value}` === '' ? '空です' : ` ${[value].flat().join('、')} です`;

const isWrong = (found: FieldValue, expected: FieldValue): string =>
  is(found) === is(expected) ? `${is(found)}が、中身が違います` : is(found);

const changed = (field: string, from: FieldValue, to: FieldValue): string =>
  field === 'timer'
    ? '選挙タイマーを変えました'
    : ` \`state.${field}\` を${/Index|Applied|Term|kind/.test(field) ? ` ${from ?? 'なし'} から ${to ?? 'なし'} に` : ''}変えました`;

const confirmed = (matched: number | null): string =>
  matched === null ? '成功の AppendEntriesReply はありません' : `返信の \`matchIndex\` は ${matched} です`;

const snapshotUpTo = (index: number | null): string => (index ? `エントリ ${index} まで` : '「なし」');

const wrongRestarts = {
  repeats: {
    harm: 'そうしないと、データにすでに入っているエントリを、もう一度適用しようとします。',
    hint: '`onRestored` は、`lastApplied` を、スナップショットに含まれる最後のエントリにしていますか。',
  },
  skips: {
    harm: 'そうしないと、後ろのエントリを飛ばしてしまい、その書き込みがデータから抜けます。',
    hint: 'スナップショットのデータを最後に変更したのは、どのエントリですか。',
  },
  forgets: {
    harm: 'そうしないと、適用済みのエントリを、コミットされていないものとして扱います。',
    hint: 'ノードが適用するのは、コミット済みのエントリだけです。`onRestored` は、`commitIndex` をどのインデックスにしていますか。',
  },
  guesses: {
    harm: '後ろのエントリは、コミットされていないかもしれません。適用した後で新しいリーダーに置き換えられると、データは間違ったままになります。',
    hint: 'フォロワーは、コミットされる前にエントリを保存します。ディスク上のエントリのうち、確実にコミット済みなのはどれですか。',
  },
};

export const mistakes: MistakesTranslation<typeof en> = {
  'no-snapshot': ({ node, applied, limit }) => ({
    found: `${node} は、まだスナップショットに入っていないエントリを ${applied} 個適用しました。しかし、\`take\` はスナップショットを返しませんでした。`,
    expected: `\`take\` はスナップショットを返します。\`state.compactAfter\` は ${limit} なので、約 ${limit} 個ごとに必要です。`,
    rule: 'Raft §7「スナップショットを作る時期」',
    hint: dueHint,
  }),
  'too-early': ({ node, applied, limit }) => ({
    found: `${node} は、新しいエントリを ${applied} 個適用しただけでスナップショットを作りました。`,
    expected: `前のスナップショットの後に、約 ${limit} 個適用してから作ります（\`state.compactAfter\`）。毎回すべてのデータを書くからです。`,
    rule: 'Raft §7「スナップショットを作る時期」',
    hint: dueHint,
  }),
  'wrong-snapshot-field': ({ node, index, field, found, expected }) => ({
    found: `${node} はエントリ ${index} までのスナップショットを作りました。その ${named(field)}は${isWrong(found, expected)}。`,
    expected: `\`${field}\` は${is(expected)}。エントリ ${index} までは削除されるので、その時点の状態をそのまま入れます。`,
    hint: field.startsWith('members')
      ? '`take` は、最後に適用したエントリについて `membersAt` が返す値の、フィールド `members` を返していますか。'
      : '`take` は `state.kv.machine` の全体を、そのまま返していますか。',
  }),
  'wrong-installed-field': ({ node, index, field, found, expected }) => ({
    found: `${node} は、リーダーのエントリ ${index} までのスナップショットを取り込みました。保存した ${named(field)}は${isWrong(found, expected)}。`,
    expected: `リーダーのスナップショットと同じく、\`${field}\` は${is(expected)}。`,
    hint: '`message.snapshot` を変えずに、すべての部分と一緒に順番どおり保存していますか。',
  }),
  'header-with-parts': ({ node }) => ({
    found: `${node} が送った InstallSnapshot のヘッダー \`snapshot\` に、すべての部分が入っています。`,
    expected: 'ヘッダーには `chunks` を入れません。1 つのメッセージで運ぶのは、`data` の 1 つの部分だけだからです。',
    hint: 'ヘッダーは `chunks` を除いて送ってください。ステップ 4 の例が、この 2 つを分けています。',
  }),
  'wrong-last-index': ({ node, found, expected }) => ({
    found: `${node} はエントリ ${expected} まで適用しました。その後 \`take\` が返したスナップショットの \`lastIndex\` は${is(found)}。`,
    expected: `\`lastIndex\` は ${expected} です。データに入っているのは、適用したエントリの結果だけだからです。${Number(found) > expected ? `このままでは、エントリ ${found} までが削除され、最後のほうは一度も適用されません。` : ''}`,
    hint: 'データに反映された最後のエントリは、`state` のどのフィールドで分かりますか。',
  }),
  'wrong-last-term': ({ node, index, found, expected }) => ({
    found: `${node} はエントリ ${index} までのスナップショットを作りました。エントリ ${index} のタームは ${expected} です。しかし、\`lastTerm\` は${is(found)}。`,
    expected: `\`lastTerm\` は、スナップショットの最後のエントリのタームである ${expected} です。`,
    hint: '`lastTerm` はどこから取った値ですか。エントリのタームは `termAt` で分かります。',
  }),
  'snapshot-not-saved': ({ node, saved, lastIndex }) => ({
    found: `\`onWritten\` はエントリ ${lastIndex} までのスナップショットを受け取りました。その後、${node} のディスクのスナップショットは${snapshotUpTo(saved)}です。`,
    expected: `エントリ ${lastIndex} までのスナップショットをディスクに保存します。クラッシュの後に必要だからです。`,
    hint: '`onWritten` は、スナップショットを毎回そのまま `world.save` に渡していますか。',
  }),
  'log-length': ({ node, found, expected, lastIndex }) => ({
    found: `${node} のログの末尾はエントリ ${expected} でした。\`onWritten\` がエントリ ${lastIndex} までのスナップショットを受け取ると、末尾はエントリ ${found} になりました。`,
    expected: `末尾は ${expected} のままです。後のエントリは残り、どのエントリのインデックスも変わりません。`,
    hint: '`state.log` は `logAfter` の結果ですか。`snapshot.lastIndex` より後のエントリを、過不足なく渡していますか。',
  }),
  'later-entry-changed': ({ node, index, lastIndex }) => ({
    found: `${node} がログをエントリ ${lastIndex} まで圧縮すると、エントリ ${index} が別のものに変わりました。`,
    expected: `元のエントリのままです。スナップショットは ${lastIndex} で終わるからです。`,
  }),
  'not-compacted': ({ node, index, lastIndex }) => ({
    found: `\`onWritten\` はエントリ ${lastIndex} までのスナップショットを受け取りました。その後も、${node} のログにエントリ ${index} のコマンドが残っています。`,
    expected: 'スナップショットに入っているエントリはログから削除します。そうすれば、ログは大きくなり続けません。',
    hint: '`logAfter` の結果を `state.log` に代入していますか。',
  }),
  'log-not-saved': ({ node, index }) => ({
    found: `${node} のディスクのログは、\`state.log\` と違います。最初に違うのはエントリ ${index} です。`,
    expected: 'どちらも同じログです。ノードはこの直後にクラッシュするかもしれません。',
    hint: '新しいログを設定した後で、そのログとスナップショットを `world.save` に渡していますか。',
  }),
  'snapshot-differs': ({ node, onDisk, inMemory }) => ({
    found: `${node} のスナップショットは、\`state.snapshot\` では${snapshotUpTo(inMemory)}、ディスクでは${snapshotUpTo(onDisk)}です。`,
    expected: 'どちらも同じスナップショットです。リーダーは `state.snapshot` を送り、再起動ではディスクを使います。',
    hint: '同じスナップショットを、変更せずに `state.snapshot` と `world.save` の両方に渡していますか。',
  }),
  'not-restored': ({ node, field, found, expected }) => ({
    found: `${node} はエントリ ${expected} までのスナップショットから再起動しました。\`onRestored\` の後、\`${field}\` は${is(found)}。`,
    expected: `スナップショットの最後のエントリである ${expected} です。${wrongRestarts[wrongRestart(field, found, expected)].harm}`,
    hint: wrongRestarts[wrongRestart(field, found, expected)].hint,
  }),
  'wrong-machine': ({ node, lastApplied, field, found, expected }) => ({
    found: `${node} のデータは、\`lastApplied\` の ${lastApplied} と合いません。${named(field)}は${isWrong(found, expected)}。`,
    expected: `${lastApplied === 0 ? 'エントリを 1 つも適用していなければ' : `エントリ ${lastApplied} までを 1 回ずつ適用すると`}、\`${field}\` は${is(expected)}。`,
    hint: '復元では、1 つのスナップショットのすべての部分を順に使い、`lastApplied` と `state.kv.machine` の両方を設定します。ほかの行でこの 2 つを変えてはいけません。どの部分から復元し、その後この 2 つはどんな値になっていますか。',
  }),
  'applied-uncommitted': ({ node, lastApplied, commitIndex }) => ({
    found: `${node} の \`lastApplied\` は ${lastApplied}、\`commitIndex\` は ${commitIndex} です。`,
    expected: '`commitIndex` は `lastApplied` 以上です。適用するのはコミット済みのエントリだけだからです。',
    hint: '復元では、両方のインデックスを設定します。片方だけを設定する行や、`commitIndex` を下げる行はどれですか。',
  }),
  'wrong-entry': ({ node, index, found, expected }) => ({
    found: `リーダーのエントリ ${index} のタームは ${expected} です。${node} はこのエントリを保存済みと返信しました。しかし今、${node} のログでは${found === null ? '見つかりません' : `ターム ${found} になっています`}。`,
    expected: `ターム ${expected} のエントリ ${index} を保存しています。リーダーに保存済みと返信したエントリは、残す必要があります。`,
    hint: '`state.log` は、いつも `logAfter` の結果ですか。ハンドラーの前と後で、何が入っていますか。スナップショットより後の、保存済みと返信したエントリは、すべて残す必要があります。',
  }),
  'not-installed': ({ node, lastIndex, matched, lastApplied, hadEntries, parts }) => ({
    found: `リーダーは、エントリ ${lastIndex} までのスナップショットを ${node} に送りました。${confirmed(matched)}。\`lastApplied\` は ${lastApplied} です。`,
    expected: `${hadEntries ? 'これらのエントリをすでに持つログを残し' : lastApplied > lastIndex ? '自分の新しいデータを残し' : 'スナップショットを取り込んでデータを復元し'}、\`matchIndex\` が ${lastIndex} の成功の AppendEntriesReply を返します。`,
    hint:
      Number(matched) >= lastIndex
        ? '新しいログを設定した後、ステップ 3 と同じように復元していますか。'
        : hadEntries || lastApplied >= lastIndex
          ? '`onInstallSnapshot` は、取り込んだ後も、ログを残すときも、毎回ステップ 4 の返信を送っていますか。'
          : Number(parts) > 1
            ? 'それぞれのメッセージの後、`state.receiving` はどんな値ですか。タームか `lastIndex` が違うときに限って、必ず置き換えていますか。どの部分にも、保存した部分の数を `nextChunk` にして返信していますか。'
            : '送信元は現在のリーダーです。`onInstallSnapshot` が取り込まないのは、どの条件のためですか。そこでは、どんな値を比べていますか。',
  }),
  'conflict-kept': ({ node, lastIndex, found }) => ({
    found: `${node} はエントリ ${lastIndex} までのスナップショットを取り込みました。リーダーのこのエントリはログになかったのに、ログは ${found} で終わっています。`,
    expected: `末尾は ${lastIndex} です。${node} の古いエントリは、どれもリーダーのエントリ ${lastIndex} の続きではありません（図 13 の規則 7）。残すと、どのリーダーも持ったことのないログになり、ステージ 04 の確認が、違うログを等しいと判断しかねません。`,
    hint: 'インストールするとき、`logAfter` にどのエントリを渡していますか。それがリーダーのログにあることは、ありえますか。',
  }),
  'acknowledged-lost': ({ node, lastIndex, found, expected }) => ({
    found: `${node} はエントリ ${expected} まで保存していました。ログと一致するエントリ ${lastIndex} までのスナップショットが届くと、ログの末尾は ${found} になりました。`,
    expected:
      '後のエントリはすべて残します（図 13 の規則 6）。保存済みと返信したので、リーダーがコミットしたかもしれません。',
    hint: 'ステップ 4 の B を見てください。どのエントリをスナップショットの `lastTerm` と比べていますか。後ろのエントリは、タームが新しいことがあります。',
  }),
  'part-not-sent': ({ node, peer, lastIndex, received, sent, fault }) => ({
    found: `フォロワーの ${peer} には、リーダー ${node} のスナップショット（エントリ ${lastIndex} まで）が必要です。${fault ? faults[fault] : ''}${peer} は部分 ${received} を待ち続けています。最後のハートビートで、${node} は${sent === null ? '部分を送りませんでした' : `部分 ${sent} を送りました`}。`,
    expected: `${node} は部分 ${received} を ${peer} に送ります。別の部分を求められるまで、必要な部分を送り続けます。そうしないと、転送が止まることがあります。`,
    hint:
      sent === null
        ? '`sendSnapshot` が送らないのは、どの条件のためですか。呼ばれていないなら、`matchIndex` や `nextIndex` を変えていませんか。'
        : requestHint,
  }),
  'transfer-restarts': ({ node, peer, lost, chunk }) => ({
    found: `部分 ${lost} が失われた後、${node} は部分 ${chunk} を ${peer} に送りました。このとき \`onInstallSnapshot\` は保存した部分を捨てるので、転送が最初からやり直しになります。`,
    expected: `${peer} が別の部分を求めるまで、${node} はハートビートのたびに部分 ${lost} を送ります。転送を先に進められるのは、この部分だけです。`,
    hint: requestHint,
  }),
  'earlier-part-requested': ({ node, chunk, requested }) => ({
    found: `${node} はスナップショットの部分 0 から ${chunk} までを受け取っていました。部分 ${chunk} がもう一度届いた後、${node} は部分 ${requested} を要求しました。`,
    expected: `${node} は保存した部分を残し、足りない最初の部分を要求します。返信が失われるたびに転送をやり直すと、大きなスナップショットはなかなか届きません。`,
    hint: 'ステップ 6 の例を見てください。保存済みの部分が届いたとき、`state.receiving` と `nextChunk` はどうなりますか。',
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
  'wrong-sent-field': ({ node, kind, field, found, expected }) => ({
    found: `${node} は ${kind} を送りました。その \`${field}\` は${isWrong(found, expected)}。`,
    expected: `\`${field}\` は${is(expected)}。${field === 'term' || field === 'leaderId' ? `${node} の現在の状態` : '送信中のスナップショット'}と同じ値です。`,
    hint: field === 'data' ? '`data` は、`chunk` が示す部分ですか。' : `\`${field}\` は、どこから取った値ですか。`,
  }),
  'does-not-continue': ({ node, lastIndex, sent }) => ({
    found: `フォロワーは ${node} のスナップショットをエントリ ${lastIndex} まで取り込んだと返信しましたが、${node} が次に送ったのは${sent === null ? '何もありません' : ` ${sent} です`}。`,
    expected: `エントリ ${lastIndex} より後を、AppendEntries で送ります。`,
    hint: 'このフォロワーの `matchIndex` や `nextIndex` を変えている行はありませんか。',
  }),
  'part-skipped': ({ node, requested, missing }) => ({
    found: `${node} は、スナップショットの部分 ${requested} を要求しました。しかし、このスナップショットの部分 ${missing} をまだ受け取っていません。`,
    expected: `足りない最初の部分 ${missing} を要求します。リーダーは、\`nextChunk\` の部分だけを送ります。`,
    hint: 'それぞれのメッセージで、`message.chunk`、保存した部分の数、`nextChunk` はいくつですか。部分は、2 回届くことも、早く届くことも、別のスナップショットのものであることもあります。',
  }),
  'outdated-not-acknowledged': ({ node, lastIndex, applied, matched }) => ({
    found: `${node} はエントリ ${applied} まで適用していました。そこに、エントリ ${lastIndex} までの古いスナップショットが届きました。${confirmed(matched)}。`,
    expected: `\`matchIndex\` が ${lastIndex} の、成功の AppendEntriesReply を返します。そうしないと、リーダーは同じスナップショットを送り続けます。`,
    hint: '送信元は現在のリーダーです。`onInstallSnapshot` がこの返信を送らないのは、どの条件のためですか。',
  }),
  'older-snapshot-used': ({ node, applied, lastIndex, field, found, expected }) => ({
    found: `${node} はエントリ ${applied} まで適用していました。あなたのコードは、エントリ ${lastIndex} までの古いスナップショットを受け取ると、${changed(field, expected, found)}。`,
    expected: `何も変えません。${node} のデータのほうが新しいからです。`,
    hint: 'スナップショットを取り込む必要のないフォロワーは、返信するだけです。ここで状態を変えているのはどの行ですか。',
  }),
  'outdated-leader-obeyed': ({ node, oldTerm, term, field, found, expected }) => ({
    found: `${node} のタームは ${term} でした。ターム ${oldTerm} の古いリーダーから、スナップショットの一部分が届きました。あなたのコードは${changed(field, expected, found)}。`,
    expected: `何も変えず、自分のターム ${term} を返信するだけです。送信元はもうリーダーではありません。`,
    hint: '`message.term` と自分のタームはいくつですか。何かを変える前に 2 つを比べ、返信したら戻っていますか。',
  }),
  'outdated-leader-unaware': ({ node, oldTerm, term }) => ({
    found: `ターム ${oldTerm} のリーダーが ${node} にスナップショットの一部分を送りました。${node} は、自分のターム ${term} を入れた InstallSnapshotReply を返しませんでした。`,
    expected: `ターム ${term} を返信します。古いリーダーはそれを受け取るとフォロワーになります。`,
    hint: '自分のタームを入れたステップ 5 の返信を、`from` に送っていますか。',
  }),
  'wrong-match-index': ({ node, index, found, expected }) => ({
    found: `${node} は、\`matchIndex\` が ${index} の成功の返信を送りました。しかし、エントリ ${index} ${found === null ? `は ${node} のログにありません` : `のタームは、${node} では ${found}、リーダーでは ${expected} です`}。`,
    expected:
      'リーダーのログと一致するエントリについてだけ、成功を返します。そうしないと、リーダーは誤ったエントリの続きを送り、存在しないコピーを数えます。',
    hint:
      found === null
        ? 'この返信を送るのは、スナップショットを取り込み、`logAfter` で `state.log` を設定した後だけですか。'
        : 'ステップ 4 の C を見てください。このフォロワーはログを残してよいですか。`matchIndex` は、スナップショットの `lastIndex` ですか。',
  }),
};
