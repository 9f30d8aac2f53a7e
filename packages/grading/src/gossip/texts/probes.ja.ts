/** Mistakes with pings and acks, in Japanese. */
import type { MistakesTranslation } from '../../texts/texts.ts';
import type { probeMistakes as en } from './probes.en.ts';

export const probeMistakes: MistakesTranslation<typeof en> = {
  'ping-without-ack': ({ node, from, sequence, acks }) => ({
    found: `${from} が ping ${sequence} を送りました。${node} が返した、この番号の ack は ${acks} 個です。`,
    expected: `${node} は番号 ${sequence} の ack をちょうど 1 つ返します。繰り返された ping にも返します。`,
    hint: '`onPing` は、どの送信元のどの ping にも返信していますか。ack にどの番号を入れていますか。',
  }),
  'no-ping': ({ node, pinged }) => ({
    found: `周期が始まりました。${pinged.length === 0 ? `${node} は ping を送りませんでした` : pinged.includes(node) ? `${node} は自分に ping を送りました` : `${node} は、alive でも suspect でもない ${pinged[0]} に ping を送りました`}。`,
    expected: '`alive` か `suspect` の、自分以外のメンバーに ping を送ります。',
    hint: '確認の相手にしてよいのはどのメンバーですか。状態はラウンドの途中でも変わります。',
  }),
  'several-pings': ({ node, pings }) => ({
    found: `周期が始まり、${node} は動いているメンバーに ping を ${pings} 個送りました。`,
    expected: 'ping は 1 周期に 1 つです。',
    hint: '`onProbe` は `world.send` を何回呼んでいますか。',
  }),
  'number-used-twice': ({ node, sequence }) => ({
    found: `${node} は、シーケンス番号 ${sequence} を 2 つの ping に使いました。`,
    expected: 'ping ごとに新しい番号を使います。そうしないと、古い ack が別の ping への応答に見えます。',
    hint: '`state.sequence` を増やすのはどの行ですか。',
  }),
  'accused-despite-ack': ({ node, target, status }) => ({
    found: `${target} は時間内に応答しましたが、${node} の一覧では ${status} です。`,
    expected: '`alive` のままです。',
    hint: '`onAck` は `state.probe` をどうしますか。ack が届いたことを、`onProbe` はどうやって知りますか。',
  }),
  'accused-at-once': ({ node, target, status }) => ({
    found: `${node} は ${target} に ping を送ったばかりですが、もう ${status} としています。`,
    expected: `\`alive\` のままです。${target} は周期の終わりまでに応答すればよいからです。`,
    hint: '失敗になるのは、直前の周期の確認だけです。`state.probe` をいつ読んでいますか。調べる相手がいないときは `null` に戻していますか。',
  }),
  'silence-ignored': ({ node, target, status }) => ({
    found: `${node} が ${target} に ping を送り、ack が届かないまま次の周期が始まりました。${node} の一覧では、${target} は ${status} です。`,
    expected: '`suspect` にします。確認は失敗しましたが、反論する時間を与えます。',
    hint: 'ack なしで `state.probe` を消すハンドラーはありませんか。確認が失敗した相手を、`onProbe` はどの状態にしますか。',
  }),
  'wrong-accusation': ({ node, target, known, status, expected }) => ({
    found: `確認が失敗したとき、${node} の一覧では ${target} は ${known} でした。今は ${status} です。`,
    expected: `${expected} です。確認の失敗は alive を suspect に変えるだけで、インカーネーションは変えません。そうしないと、ping が 1 つ失われただけで、反論などの ${target} 自身の報告や、故障の判定が上書きされます。`,
    hint: '`onProbe` は、返信しなかった相手に、どの状態とインカーネーションを付けていますか。インカーネーションを上げるのは本人だけです。',
  }),
  'wrong-ack-counts': ({ node, target, sequence }) => ({
    found: `${target} は応答していません。届いたのは別の ping への ack ${sequence} だけですが、${node} は ${target} を疑っていません。`,
    expected: `${target} を \`suspect\` にします。ack は、同じ番号の ping への応答だけを意味します。`,
    hint: '`state.probe` を変えるのはどの行ですか。確認を途中で終えてよいのは、同じ番号の ack が届いたときだけです。',
  }),
  'pings-itself': ({ node }) => ({
    found: `メンバーは ${node} だけですが、自分自身にメッセージを送りました。`,
    expected: 'ping を送りません。',
    hint: '確認の相手にしてよいのはどのメンバーですか。状態はラウンドの途中でも変わります。',
  }),
  'accuses-itself': ({ node, status }) => ({
    found: `メンバーは ${node} だけですが、自分を ${status} としています。`,
    expected: '`alive` のままです。',
  }),

  'useless-helper': ({ node, target, helper, status }) => ({
    found:
      helper === target
        ? `${node} は、応答のない ${target} 自身に手伝いを頼みました。`
        : `${node} は、${target} への ping を ${helper} に頼みました。${helper} は${helper === node ? '自分自身' : ` ${status} `}です。`,
    expected: `${target} 以外で、\`alive\` か \`suspect\` のメンバーに頼みます。`,
    hint: '頼む相手を、どのリストから選んでいますか。',
  }),
  'wrong-number-of-helpers': ({ node, target, helpers, expected }) => ({
    found: `${node} は、${target} への ping を ${helpers.length} つのメンバーに頼みました（${helpers.join('、') || 'なし'}）。`,
    expected: `${expected} つに頼みます。3 つ、足りなければ、いるだけ全部です。`,
    hint: '頼む相手は、どのリストからいくつ選びますか。同じメンバーを 2 回選ぶことはありませんか。',
  }),
  'help-after-ack': ({ node, target }) => ({
    found: `${target} は応答しましたが、${node} はほかのメンバーにも ping を頼みました。`,
    expected: '確認はすでに成功しているので、誰にも頼みません。',
    hint: 'この確認のシーケンス番号はどれですか。その ack が届いたら、`state.probe` はどうなりますか。',
  }),
  'accused-before-help': ({ node, target, status }) => ({
    found: `${node} は、周期の半分の時点で、ping を頼んだメンバーの返信を待たずに ${target} を ${status} としています。`,
    expected: `周期が終わるまでは \`alive\` のままです。ほかのメンバーからは ${target} に届くかもしれません。`,
    hint: '`onProbeTimeout` では ping を頼むだけです。周期が終わるときに動く関数はどれですか。',
  }),
  'relayed-ack-ignored': ({ node, target, helper, status }) => ({
    found: `${helper} が ${target} の ack を伝えましたが、${node} は ${target} を ${status} としています。`,
    expected: '`alive` のままです。どの経路で届いた ack も有効です。',
    hint: 'この確認のシーケンス番号はどれですか。その ack が届いたら、`state.probe` はどうなりますか。',
  }),
  'request-ignored': ({ node, requester, target }) => ({
    found: `${requester} が ${target} への ping を頼みましたが、${node} は送りませんでした。`,
    expected: `${node} が ${target} に ping を送ります。`,
    hint: '頼まれたメンバーは、新しい番号で自分の ping を送ります。ack に対応する `state.relays` の要素をどう見つけますか。',
  }),
  'ack-invented': ({ node, requester, target }) => ({
    found: `${requester} が ${target} への ping を頼みました。${target} が応答する前に、${node} は ${requester} に ack を送りました。`,
    expected: `${target} が ${node} の ping に応答してから、ack を送ります。`,
    hint: 'ack を転送するのは、自分の ping への ack が届いたときだけです。ack をどこで送っていますか。ping ごとに新しい番号を使っていますか。',
  }),
  'ack-not-passed-on': ({ node, requester, target, expected, sent }) => ({
    found: `${requester} が ${node} に、番号 ${expected} で ${target} への ping を頼みました。${target} は応答しました。${node} は ${requester} に${sent === null ? ' ack を送りませんでした' : `番号 ${sent} の ack を送りました`}。`,
    expected: `${requester} に ack ${expected} を送ります。頼まれたときの番号です。`,
    hint: 'ack が届いたとき、この依頼はまだ `state.relays` にありますか。2 つの番号のうち、要素を探すのに使うのはどちらで、依頼元に返すのはどちらですか。',
  }),
  'accused-for-another': ({ node, requester, target, status }) => ({
    found: `${node} は ${requester} の代わりに ${target} に ping を送り、応答がなかったので ${status} としました。`,
    expected: `\`alive\` のままです。ほかのメンバーからの知らせも受け取る ${requester} が判断します。`,
  }),

  'timer-without-delay': ({ node, timer }) => ({
    found: `${node} のタイマー \`${timer}\` が、時間が進まないまま何度も切れました。`,
    expected: '自分自身を再び開始するタイマーには、0 より大きい待ち時間を指定します。',
    hint: '`world.setTimer` に渡している待ち時間はいくつですか。',
  }),
  'left-out': ({ node, member, periods, longest }) => ({
    found: `${node} は、${periods} 周期の間 ${member} を調べていません。`,
    expected: `${member} をラウンドごとに 1 回調べます。このテストでは、${longest} 周期に 1 回以上です。`,
    hint: 'ラウンドごとに、動いているメンバー全員を `state.probeOrder` に入れていますか。全員を調べてから、次の順番を決めていますか。',
  }),
  'incomplete-round': ({ node, targets }) => ({
    found: `${node} が 1 ラウンドで調べた相手は ${targets.join('、')} です。`,
    expected: `\`suspect\` も含め、ほかの ${targets.length} つのメンバーを 1 回ずつ調べます。`,
    hint: '`state.probeOrder` にどのメンバーを入れていますか。新しいラウンドをいつ始めていますか。',
  }),
  'same-order': ({ members, targets }) => ({
    found: `${members} 個のメンバーのほとんどが、どの周期でも同じ相手に ping を送りました。1 周期の相手は、平均 ${targets} 種類だけでした。`,
    expected: '3 つ以上です。メンバーごとに、違うランダムな順番が必要です。',
    hint: 'ラウンドの順番を決めるとき、`world.choose` をどこで使っていますか。',
  }),
};
