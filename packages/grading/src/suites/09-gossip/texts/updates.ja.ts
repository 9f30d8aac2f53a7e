/** Mistakes with updates, suspicions, events and leaving, in Japanese. */
import type { MistakesTranslation } from '../../../texts/texts.ts';
import type { updateMistakes as en } from './updates.en.ts';
import { isMixed, stated, whyItWins } from './values.ts';

const fates: Readonly<Record<string, string>> = {
  alive: '動いていて、ネットワークも正常です',
  dead: '故障しました',
  left: '抜けました',
};

const lists = (member: string, entry: string): string =>
  entry === 'unknown' ? `一覧に ${member} はありません` : `一覧では ${member} は ${entry} です`;

const contests = {
  newer: {
    reason:
      'インカーネーションを上げるのは n2 だけなので、更新のほうが新しい情報です。新しい更新が負けると、動いているメンバーが dead のまま、またはクラッシュしたメンバーが alive のままになりかねません。',
    hint: 'この更新を断っている条件はありませんか。インカーネーションが違うのに、状態で決めていませんか。更新が勝ったとき、そのインカーネーションを保存していますか。',
  },
  older: {
    reason:
      'n2 は、この更新の後でインカーネーションを上げています。古い更新が勝つと、遅れたメッセージが、クラッシュしたメンバーを生き返らせたり、動いているメンバーを外したりします。',
    hint: 'この更新を受け入れているのは、どの条件ですか。インカーネーションが違うのに、状態で決めていませんか。',
  },
  later: {
    reason:
      '1 つのインカーネーションの中では、alive、suspect、dead の順に進みます。前の状態が勝つと、クラッシュしたメンバーがリストに残ります。',
    hint: 'ここではインカーネーションが同じです。`statuses` で後ろにある状態はどちらですか。あなたの比較では、その状態が勝ちますか。',
  },
  left: {
    reason:
      '`left` は、n2 自身の最後の報告です。ほかの状態が勝つと、自分から抜けたメンバーが、クラッシュしたように、またはまだ動いているように見えます。',
    hint: 'ここではインカーネーションが同じです。あなたの規則では、`left` は状態の中のどこに入りますか。',
  },
};

export const updateMistakes: MistakesTranslation<typeof en> = {
  'wrong-precedence': (values) => ({
    found: `${values.node} は n2 を ${stated(values.known)} と認識していて、${stated(values.heard)} という知らせを受け取りました。今、${values.node} の${lists('n2', stated(values.result))}。`,
    expected: `${stated(values.expected)} です。${contests[whyItWins(values)].reason}`,
    hint: isMixed(values)
      ? '更新が勝ったとき、状態とインカーネーションの両方を保存していますか。dead のメンバーのエントリも残します。'
      : contests[whyItWins(values)].hint,
  }),
  'new-member-ignored': ({ node, member, status }) => ({
    found: `${node} は ${member} が加わったという知らせを受け取りましたが、${node} の${lists(member, status)}。`,
    expected: `更新のとおり、${member} を alive (incarnation 4) として一覧に加えます。`,
    hint: 'メンバーのエントリがまだないときも、`onUpdate` は更新を保存していますか。',
  }),
  'wrong-member': ({ node, member, accused, status }) => ({
    found: `${node} は ${accused} が故障したという知らせを受け取り、${member} を ${status} としました。`,
    expected: `更新は ${accused} についてのものなので、${member} は alive のままです。`,
    hint: '変えているのは、`update.member` のエントリだけですか。',
  }),
  'changed-without-update': ({ node, from, kind, before, after }) => ({
    found: `${node} は n2 を ${before} としていました。その後、更新を含まない \`${kind}\` が ${from} から遅れて届きました。今、${after === 'unknown' ? 'n2 のエントリがありません' : `n2 を ${after} としています`}。`,
    expected: `メッセージはこのエントリより古いかもしれないので、n2 は ${before} のままです。エントリを変えてよいのは、より新しい更新だけです。`,
    hint: 'このメッセージが届いたとき、n2 のエントリを変えるのはどの行ですか。その行は、`dead` や `left` のメンバーを除いていますか。',
  }),

  'not-refuted': ({ node, kind, accused, status, incarnation }) => ({
    found: `${node} は、自分が ${kind} (incarnation ${accused}) だという知らせを受け取りました。今、自分を ${status} (incarnation ${incarnation}) としています。`,
    expected: `${accused} より大きいインカーネーションの \`alive\` にします。そうしないと、ほかのメンバーではこの更新が勝ち、動いている ${node} がリストから外されます。`,
    hint:
      status === 'alive'
        ? `「${stated({ status, incarnation })}」は、ステップ 4 の規則でこの更新に勝ちますか。\`${kind}\` にも反論していますか。新しいインカーネーションは、どの数から計算していますか。`
        : `${node} は動いているので、この更新は間違いです。\`${kind}\` の更新が \`state.me\` についてのものだと気づき、状態を保存する前に戻っていますか。`,
  }),
  'refuted-again': ({ node, accused, before, after }) => ({
    found: `${node} はインカーネーション ${accused} に反論済みです。自分についての古い更新と、自分の \`alive\` だけが届きましたが、インカーネーションを ${before} から ${after} に変えました。`,
    expected: `${before} のままです。その番号で、もう疑いに勝っています。番号を上げると、反論が次の反論を呼ぶことがあります。`,
    hint: '更新を自分のインカーネーションと比べてください。反論しなくてよいのはどの更新ですか。',
  }),
  'no-time-to-refute': ({ node, member, status, periods }) => ({
    found: `${member} が疑われました。その ${periods} 周期後、${node} の${lists(member, status)}。`,
    expected: '`suspect` のままです。疑われるたびに、反論の時間は最初から数えます。',
    hint: '新しく疑われたメンバーのタイマーに、どの待ち時間を渡していますか。ほかの行が dead にしていませんか。',
  }),
  'never-dead': ({ node, member, status, periods }) => ({
    found: `${member} は反論しませんでした。${periods} 周期後、${node} の${lists(member, status)}。`,
    expected: '`dead` です。反論できる時間は最初の疑いから始まり、同じ疑いが繰り返されても延びません。',
    hint: '新しく疑われたメンバーのタイマーを開始するのはどの行ですか。ほかの行が再設定や停止をしていませんか。タイマーが切れたら何をしますか。',
  }),
  'own-suspect-never-dead': ({ node, member, status, periods }) => ({
    found: `${member} はクラッシュし、${node} のプローブに応答しませんでした。ほかのメンバーからの報告はありません。${periods} 周期後、${node} の${lists(member, status)}。`,
    expected: '`dead` です。自分のプローブが失敗したときも、疑いのタイマーを開始します。',
    hint: '`onProbe` に、`status` を直接書き換える行が残っていませんか。残っていると、`onUpdate` はタイマーを開始しません。',
  }),
  'dead-despite-refutation': ({ node, member, status }) => ({
    found: `${member} は時間内に反論しましたが、その後、${node} は ${status} としました。`,
    expected: '`alive` のままです。反論が届いたら、疑いは終わりです。',
    hint: 'タイマーが切れたとき、そのメンバーはまだ疑われていますか。',
  }),
  'incarnation-raised-by-others': ({ node, member, known, status, incarnation }) => ({
    found: `${node} は、${member} が suspect (incarnation ${known}) だという更新を受け取りました。反論は届いていませんが、今は ${status} (incarnation ${incarnation}) としています。`,
    expected: `インカーネーションは ${known} のままです。上げてよいのは ${member} だけです。そうしないと、疑いが ${member} の反論にも勝ってしまいます。`,
    hint: 'メンバーを `suspect` や `dead` にするとき、どのインカーネーションを保存していますか。',
  }),

  'endless-messages': ({ steps, seconds }) => ({
    found: `メンバーがメッセージを送り続けました。シミュレーションは、${seconds} 秒の間に ${steps} 回の処理をしました。`,
    expected: '1 つのメンバーが 1 秒に送るメッセージは数個です。',
  }),
  'no-agreement': ({ node, member, status, expected, seconds }) => ({
    found: `${member} は${fates[expected]}。${seconds} 秒後、${node} の${lists(member, status)}。`,
    expected: `全員が \`${expected}\` と認識します。`,
    hint: 'ほかのメンバーは、このメンバーをまだ調べていますか。最新の更新を受け入れ、転送していますか。',
  }),

  'too-many-updates': ({ node, updates, limit }) => ({
    found: `${node} は、1 つのメッセージに ${updates} 個の更新を載せました。`,
    expected: `パケットに収まるように、${limit} 個までにします。`,
    hint: '返す直前の時点で、結果は `limit` 個以下ですか。',
  }),
  'sent-too-often': ({ node, update, times, limit }) => ({
    found: `${node} は更新 \`${update}\` を ${times} 回送りました。`,
    expected: `約 ${limit} 回送ります。\`retransmitLimit\` がこの回数を返します。`,
    hint: '`sent` を増やしたり 0 に戻したりするのはいつですか。更新を `state.outgoing` から取り除くのはいつですか。',
  }),
  'never-silent': ({ node }) => ({
    found: `長い間何も変わっていませんが、${node} はまだ更新を送っています。`,
    expected: '更新を載せずにメッセージを送ります。',
    hint: '`sent` を増やすのはいつですか。更新を `state.outgoing` から取り除くのはいつですか。',
  }),
  'update-waits': ({ node, update }) => ({
    found: `${node} は、上限まで更新を載せたメッセージに \`${update}\` を入れず、送った回数がもっと多い更新を入れました。`,
    expected:
      '送った回数の少ない更新を先に送ります。そうしないと、反論が順番を待つ間に、そのメンバーが故障と判定されかねません。',
    hint: 'この更新は、正しい `sent` の値で `state.outgoing` に入っていますか。`selectUpdates` はどの順に選んでいますか。',
  }),
  'old-news-again': ({ node, update, stored }) => ({
    found: `${node} は \`${update}\` を送りました。${!stored ? 'これは、メンバーの一覧の新しい変更でも、新しいイベントでもありません。' : stored === update ? 'この内容は保存済みで、メンバーの一覧は変わっていません。' : `しかし、自分のメンバーの一覧では \`${stored}\` です。`}`,
    expected:
      '新しいイベントと、自分の一覧の変更だけを、保存したとおりに送ります。そうしないと、誤った更新や古い更新がメンバーの間を流れ続け、新しい情報の場所を奪います。',
    hint: '何も変えなかった更新を転送していませんか。保存したものとは違う更新を送っていませんか。',
  }),

  'event-count': ({ node, name, payload, time, times }) => ({
    found: `${node} の \`state.events\` には、時刻 ${time}、内容「${payload}」のイベント「${name}」が ${times} 個あります。`,
    expected: '1 個です。同じイベントとみなすのは、時刻、名前、内容がすべて同じときだけです。',
    hint: '`onEvent` は、3 つのフィールドが同じイベントが保存されていないときに限って、必ず保存していますか。オブジェクトではなく、フィールドを比べてください。',
  }),
  'update-dropped': ({ node, update, times, limit, isQueued }) => ({
    found: `${node} は更新 \`${update}\` を広める必要がありました。送ったのは ${times} 回です。`,
    expected: `ほぼ確実に全員に届くように、約 ${limit} 回送ります。\`retransmitLimit\` がこの回数を返します。`,
    hint: isQueued
      ? 'この更新はまだ `state.outgoing` にあります。`selectUpdates` はこの更新を選び、選んだ更新を配列で返していますか。'
      : 'この更新をそのままの内容で、`sent: 0` として `state.outgoing` に入れるのはどの行ですか。要素を取り除く行が、この更新を早く取り除いていませんか。',
  }),
  'leaves-silently': ({ node, incarnation }) => ({
    found: `${node} は抜けるように頼まれましたが、自分のインカーネーション ${incarnation} の \`left\` を送りませんでした。`,
    expected: '故障したと思われないように、この更新を送ります。',
    hint: '自分についてのどの更新を、どのインカーネーションで `state.outgoing` に入れていますか。',
  }),
  'comes-back': ({ node, heard, status }) => ({
    found: `${node} は抜けました。自分が ${heard} だという知らせが届くと、自分を ${status} としました。`,
    expected: '`left` のままです。抜けるメンバーは反論しません。',
    hint: '`onLeave` は、自分の状態を直接設定していますか。`onUpdate` は、先にそれを確かめていますか。',
  }),

  'no-doubt': ({ node, reason, periods }) => ({
    found:
      reason === 'accused'
        ? `${node} は疑われましたが、次の確認までの間隔は ${periods} 周期です。`
        : `${node} の確認は 3 回続けて失敗しましたが、次の確認までの間隔は ${periods} 周期です。`,
    expected: '1 周期より長くします。自分が遅いかもしれないときは、相手を長く待ちます。',
    hint: '確認が失敗したときと反論したときの両方で、`changeHealthScore` を呼んでいますか。',
  }),
  'doubts-for-ever': ({ node, periods }) => ({
    found: `${node} の確認は、すべて成功するようになりました。それでも、次の確認まで ${periods} 周期待ちます。`,
    expected: '確認が成功するたびにヘルススコアが下がるので、1 周期に戻ります。',
    hint: '`onAck` は、-1 を渡して `changeHealthScore` を呼んでいますか。',
  }),
  'suspect-not-told': ({ node, member }) => ({
    found: `${node} は ${member} を疑っています。${member} に送ったメッセージで、それを伝えていません。`,
    expected: `${member} が間に合うように反論できるよう、${member} へのメッセージには必ず疑いを載せます。`,
    hint: '`to` が疑われているメンバーのとき、`selectUpdates` はその疑いを返していますか。',
  }),
  'more-accusers-change-nothing': ({ node, member, first, last }) => ({
    found: `${node} が ${member} に与える時間は、疑うメンバーが 1 つのとき ${first} 秒、3 つのとき ${last} 秒です。`,
    expected: '疑うメンバーが多いほど、時間を短くします。',
    hint: '新しく疑ったメンバーを `accusers` に加え、タイマーを設定し直していますか。エントリに `suspectedAt` はありますか。',
  }),
  'accuser-counts-twice': ({ node, member, once, repeated }) => ({
    found: `${node} が ${member} に与える時間は ${once} 秒です。同じメンバーが疑いを繰り返すと、${repeated} 秒になりました。`,
    expected: '同じ時間です。疑いが強まるのは、別のメンバーも疑ったときだけです。',
    hint: '`update.from` がまだ `accusers` にいないことを確かめていますか。',
  }),
  'accuser-not-forwarded': ({ node, member, accuser }) => ({
    found: `${accuser} も ${member} を疑っているという知らせが届きましたが、${node} はそれを伝えませんでした。`,
    expected: '2 番目と 3 番目に疑ったメンバーも伝えます。ほかのメンバーが、その知らせを待っています。',
    hint: '`accusers` に加えるたびに、`spread` を呼んでいますか。',
  }),
};
