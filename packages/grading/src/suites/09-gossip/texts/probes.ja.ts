/** Mistakes with pings and acks, in Japanese. */
import type { MistakesTranslation } from '../../../texts/texts.ts';
import type { probeMistakes as en } from './probes.en.ts';

const liveTarget = '相手の候補は、どれも今の `liveMembers(state)` に入っていますか。';

const roundHint =
  '周期ごとに、`state.probeOrder` から今回の相手と、alive でも suspect でもないメンバーを、過不足なく取り除いていますか。空のときに限って、動いているメンバー全員を入れ直していますか。';

export const probeMistakes: MistakesTranslation<typeof en> = {
  'ping-without-ack': ({ node, from, sequence, acks }) => ({
    found: `${from} が ping ${sequence} を送りました。${node} が返した、この番号の ack は ${acks} 個です。`,
    expected: `${node} は番号 ${sequence} の ack をちょうど 1 つ返します。繰り返された ping にも返します。`,
    hint: '`onPing` は、どの送信元のどの ping にも返信していますか。ack にどの番号を入れていますか。',
  }),
  'no-ping': ({ node, pinged }) => ({
    found: `周期が始まりました。${pinged.length === 0 ? `${node} は ping を送りませんでした` : pinged.includes(node) ? `${node} は自分に ping を送りました` : `${node} は、alive でも suspect でもない ${pinged[0]} に ping を送りました`}。`,
    expected:
      '`alive` か `suspect` の、自分以外のメンバーに ping を送ります。ping がないと、クラッシュに気づけません。',
    hint: pinged.length === 0 ? '前の確認があってもなくても、`onProbe` は `world.send` まで進みますか。' : liveTarget,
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
    hint: '`onAck` は `state.probe` を消していますか。`onProbe` は、次の確認を始める前にそれを調べていますか。',
  }),
  'accused-at-once': ({ node, target, status }) => ({
    found: `${node} は ${target} に ping を送ったばかりですが、もう ${status} としています。`,
    expected: `\`alive\` のままです。${target} は周期の終わりまでに応答すればよいからです。`,
    hint: '次の ping の前に `state.probe` を調べていますか。ping を送る相手がいないときも `null` に戻していますか。',
  }),
  'silence-ignored': ({ node, target, status }) => ({
    found: `${node} が ${target} に ping を送り、ack が届かないまま次の周期が始まりました。${node} の一覧では、${target} は ${status} です。`,
    expected: '`suspect` にします。確認は失敗しましたが、相手は遅いだけかもしれません。',
    hint: '`onProbe` が調べる時点で、`state.probe` はまだ残っていますか。そこからコードを追ってください。`suspect` を保存するはずの行はどれですか。',
  }),
  'wrong-accusation': ({ node, target, known, status, expected }) => ({
    found: `確認が失敗したとき、${node} の一覧では ${target} は ${known} でした。今は ${status} です。`,
    expected: `${expected} です。確認の失敗は alive を suspect に変えるだけで、ほかは何も変えません。そうしないと、ping が 1 つ失われただけで、${target} についての新しい情報が上書きされます。`,
    hint: known.startsWith('alive')
      ? 'このエントリの `status` だけを変えていますか。'
      : 'この状態を保存しているのはどの行ですか。その前に、相手がまだ `alive` かを確かめていますか。その行が `onUpdate` にあるなら、その更新が勝つのはなぜですか。',
  }),
  'wrong-ack-counts': ({ node, target, sequence }) => ({
    found: `${target} は応答していません。届いたのは別の ping への ack ${sequence} だけですが、${node} は ${target} を疑っていません。`,
    expected: `${target} を \`suspect\` にします。ack は、同じ番号の ping への応答だけを意味します。`,
    hint: '`state.probe` を変えるのはどの行ですか。確認を途中で終えてよいのは、同じ番号の ack が届いたときだけです。',
  }),
  'pings-itself': ({ node }) => ({
    found: `メンバーは ${node} だけですが、自分自身にメッセージを送りました。`,
    expected: 'ping を送りません。',
    hint: liveTarget,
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
    expected: `${target} 以外で、\`alive\` か \`suspect\` のメンバーに頼みます。別の経路を試せるのは、動いているほかのメンバーだけだからです。`,
    hint: '頼む相手を、どのリストから選んでいますか。',
  }),
  'wrong-number-of-helpers': ({ node, target, helpers, expected }) => ({
    found: `${node} は、${target} への ping を ${helpers.length} つのメンバーに頼みました（${helpers.join('、') || 'なし'}）。`,
    expected: `${expected} つに頼みます。3 つ、足りなければ、いるだけ全部です。`,
    hint: 'メンバーを何台選んでいますか。`draw` は、呼ぶたびにリストを短くします。同じメンバーを 2 回選ぶことはありませんか。',
  }),
  'help-after-ack': ({ node, target }) => ({
    found: `${target} は応答しましたが、${node} はほかのメンバーにも ping を頼みました。`,
    expected: '確認はすでに成功しているので、誰にも頼みません。',
    hint: '`state.probe` が `null` のとき、`onProbeTimeout` はそのまま戻っていますか。',
  }),
  'accused-before-help': ({ node, target, status }) => ({
    found: `${node} は、周期の半分の時点で、ping を頼んだメンバーの返信を待たずに ${target} を ${status} としています。`,
    expected: `周期が終わるまでは \`alive\` のままです。ほかのメンバーからは ${target} に届くかもしれません。`,
    hint: '`onProbeTimeout` では ping を頼むだけです。周期が終わるときに動く関数はどれですか。',
  }),
  'relayed-ack-ignored': ({ node, target, helper, status }) => ({
    found: `${helper} が ${target} の ack を伝えましたが、${node} は ${target} を ${status} としています。`,
    expected: '`alive` のままです。どの経路で届いた ack も有効です。',
    hint: '頼む相手に、`state.probe` の `sequence` を渡していますか。その ack が届いたら、確認を終えていますか。',
  }),
  'request-ignored': ({ node, requester, target }) => ({
    found: `${requester} が ${target} への ping を頼みましたが、${node} は ${target} に送りませんでした。`,
    expected: `${node} が ${target} に ping を送ります。この助けがないと、経路が 1 本切れただけで、正常なメンバーが疑われます。`,
    hint: '`onIndirectPing` は、必ず `target` に ping を送っていますか。',
  }),
  'ack-invented': ({ node, requester, target }) => ({
    found: `${requester} が ${target} への ping を頼みました。${target} が応答する前に、${node} は ${requester} に ack を送りました。`,
    expected: `${target} が ${node} の ping に応答してから、ack を送ります。そうしないと、クラッシュしたメンバーが生きているように見えます。`,
    hint: 'ping ごとに新しい番号を使っていますか。ack を転送するのは、その番号が届いたときだけですか。',
  }),
  'ack-not-passed-on': ({ node, requester, target, expected, sent }) => ({
    found: `${requester} が ${node} に、番号 ${expected} で ${target} への ping を頼みました。${target} は応答しました。${node} は ${requester} に${sent === null ? ' ack を送りませんでした' : `番号 ${sent} の ack を送りました`}。`,
    expected: `${requester} に ack ${expected} を送ります。頼まれたときの番号です。`,
    hint:
      sent === null
        ? '`onAck` の時点で、この依頼は ack の番号で `state.relays` に入っていますか。`onAck` は、`state.probe` の値にかかわらず依頼を探していますか。'
        : 'この依頼の `requesterSequence` を付けて、ack を転送していますか。',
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
    expected: `${member} をラウンドごとに 1 回調べます。このテストでは、${longest} 周期に 1 回以上です。そうしないと、そのクラッシュが長い間見つからないことがあります。`,
    hint: roundHint,
  }),
  'incomplete-round': ({ node, targets }) => ({
    found: `${node} が 1 ラウンドで調べた相手は ${targets.join('、')} です。`,
    expected: `\`suspect\` も含め、ほかの ${targets.length} つのメンバーを 1 回ずつ調べます。そうしないと、クラッシュに長い間気づかないことがあります。`,
    hint: roundHint,
  }),
  'same-order': ({ members, targets }) => ({
    found: `${members} 個のメンバーのほとんどが、どの周期でも同じ相手に ping を送りました。1 周期の相手は、平均 ${targets} 種類だけでした。`,
    expected: '3 つ以上です。メンバーごとに、違うランダムな順番が必要です。',
    hint: 'ラウンドの順番を決めるとき、`world.choose` をどこで使っていますか。',
  }),
};
