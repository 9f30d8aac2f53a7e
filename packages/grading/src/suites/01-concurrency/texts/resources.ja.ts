/** Mistakes of stage 01 in Japanese: channels, accounts, workers and shared memory. */
import type { MistakesTranslation } from '../../../texts/texts.ts';
import { type Attempt, closed, type resources as en, looksMissing, type Transfer } from './resources.en.ts';

const closeRule = '`close` の後、新しい送信は失敗し、受信側は残りの値の後に `closed` を受け取る';
const onPurposeHint = 'この関数はわざと間違えて書きます。スレッドが 1 つだけなら、どう書きますか。';

const transfer = ([from, to, amount]: Transfer): string => `口座 ${from} から口座 ${to} への ${amount} の送金`;
const attempt = ({ from, to, amount, balance }: Attempt): string =>
  `口座 ${from} の残高は ${balance} でした。テストは${transfer([from, to, amount])}を開始しました。`;

function askAboutWaiting(receiver: number, expected: string | null): string {
  if (looksMissing(expected)) return `値が ${expected} のときにも動きますか。`;
  return receiver > 1 ? '値を渡した受け手を、キューから取り除いていますか。' : '';
}

export const resources: MistakesTranslation<typeof en> = {
  // Channels
  'wrong-receive': ({ receiver, sent, found, expected }) => ({
    found: `テストが送った値は ${sent} 個で${expected === closed ? '、チャネルは閉じられていました' : 'した'}。受け手 ${receiver} は \`receive()\` を呼び出し、${found ? `${found} を受け取りました` : '待ち続けました'}。`,
    expected: !expected
      ? `受け手 ${receiver} は待ちます。${sent === 0 ? 'チャネルは空です' : 'どの値も、いちばん長く待っている受け手だけに届きます'}。`
      : `受け手 ${receiver} は ${expected} を受け取ります。${expected === closed ? '値が残っていないからです' : '受け手は、送られた順番で値を受け取ります'}。`,
    ...([found, expected].includes(closed) && { rule: closeRule }),
    hint:
      expected === closed
        ? '`close` は、待っている受け手をすべて起こしますか。チャネルが閉じていて空のとき、受け手は何をしますか。'
        : found === closed
          ? '`closed` を返すとき、値が残っていませんか。待っている送り手の値も考えてください。'
          : found
            ? 'どの値もちょうど 1 つの受け手に届き、最も古い値は最も古い受け手に届きますか。起こされたばかりの呼び出し元を、新しい呼び出し元が追い越せませんか。'
            : `待っている受け手に値を渡すのは、どの行ですか。${askAboutWaiting(receiver, expected)}`,
  }),
  'send-does-not-wait': ({ send, capacity, ahead, receives }) => ({
    found: `チャネルの容量は ${capacity} で、先に送られた値が ${ahead} 個残っていました。つまり満杯でした。しかし、\`${send}\` は待たずに戻りました。`,
    expected: `\`${send}\` は、受け手が空きを作るまで待ちます。そうしないと、速い送り手がメモリーを使い切ります。`,
    rule: 'チャネルが満杯の間、送り手は待つ。待っている送り手は順番に再開する',
    hint:
      receives === 0
        ? '`send` は、チャネルが満杯かどうかをどう判断しますか。空きを `await` していますか。'
        : '場所が 1 つ空きます。その場所を得るのは、いちばん長く待っている送り手だけですか。',
  }),
  'send-keeps-waiting': ({ send, capacity, ahead, receives }) => ({
    found: `チャネルの容量は ${capacity} で、先に送られた値は ${ahead} 個残っていました。つまり空きがありました。しかし、\`${send}\` は待ち続けました。`,
    expected: `\`${send}\` は、チャネルに空きができたらすぐに戻ります。そうしないと、送り手は時間を無駄にするか、先へ進めません。`,
    rule: '送り手が待つのは、チャネルが満杯の間だけ',
    hint:
      receives === 0
        ? '`send` は、チャネルが満杯かどうかをどう判断しますか。値と `capacity` は、チャネルごとに別ですか。'
        : '`send` は、チャネルが満杯かどうかをどう判断しますか。満杯だった場合、いちばん長く待っている送り手を起こすのは `receive` のどの行ですか。',
  }),
  'send-after-close': ({ send, hangs }) => ({
    found: `テストはチャネルを閉じた後、\`${send}\` を呼び出しました。この呼び出しは${hangs ? '待ち続けました' : '成功しました'}。`,
    expected: '閉じたチャネルは新しい値を受け付けないので、エラーで失敗します。',
    rule: closeRule,
    hint: '`send` は、チャネルが閉じているかどうかを最初に確認していますか。',
  }),
  'waiting-send-rejected': ({ send, error }) => ({
    found: `テストは \`${send}\` を呼び出した後、チャネルを閉じました。この \`send\` はエラー ${error} で失敗しました。`,
    expected: 'この `send` は `close` の前に始まったので、失敗しません。受け手はまだその値を受け取れます。',
    rule: closeRule,
    hint: '`send` は、待った後にもう一度 `close` を確認していませんか。',
  }),
  'wrong-received-object': ({ result }) => ({
    found: `\`receive()\` が ${result} を返しました。`,
    expected: `\`{ kind: 'value', value }\` か ${closed} を返します。`,
    hint: '結果を、`packages/concurrency/src/stage.ts` の型 `Received` と比べてください。',
  }),

  // Accounts
  'access-without-lock': ({ id, access, unlocked }) => ({
    found: `\`transfer\` が口座 ${id} の残高を${access === 'read' ? '読み取りました' : '書き込みました'}。その時点で、口座 ${unlocked} はロックされていませんでした。`,
    expected:
      '最初の読み取りから最後の書き込みまで、両方の口座のロックを持ちます。そうしないと、間に別の送金が動けます。',
    hint: '`read` と `write` はすべて、両方のロックを持つ部分の中にありますか。そこで、どれも `await` していますか。',
  }),
  'money-in-transit': ({ found, expected }) => ({
    found: `最初、口座の合計は ${expected} でした。どの口座もロックされていない時点で、合計は ${found} でした。`,
    expected: `どの口座もロックされていないとき、合計は ${expected} です。\`transfer\` は、両方の残高を書き込むまで両方のロックを持ちます。`,
    hint: '2 つの書き込みの間に、別の送金が動くかもしれません。そこで持っているのはどのロックですか。',
  }),
  'balance-differs': ({ id, before, found, expected, transfers }) => ({
    found: `口座 ${id} の残高は ${before} でした。テストは${transfers.map(transfer).join('と、')}を実行しました。その後、口座 ${id} の残高は ${found} でした。`,
    expected: `残高は ${expected} です。${transfers.some(([from, to]) => from === to) ? '同じ口座への送金は何も変えません' : '送金は、ちょうどその金額だけを移します'}。`,
    hint: '印の付いた書き込みを、その前の読み取りと比べてください。差は `amount` で、その残高はまだ最新でしたか。',
  }),
  'money-spent-twice': ({ found }) => ({
    found: `口座 1 の残高は 100 でした。口座 1 からの 60 の送金が 2 つ同時に動きました。その後、口座 1 の残高は ${found} でした。`,
    expected: '残高は 40 です。一方の送金は成功し、もう一方は残りが 40 しかないので失敗します。',
    hint: '残高の確認から最後の書き込みまで、途切れずに両方のロックを持っていますか。',
  }),
  'transfers-wait-forever': ({ transfers, accounts }) => ({
    found: `テストは${transfers.map(transfer).join('と、')}を開始しました。送金は待ち続けました。${accounts.length > 0 ? `あなたのコードは口座 ${accounts.join('、')} をロックしたままでした。` : ''}`,
    expected: 'どの送金も終わります。決して空かないロックを待ってはいけません。',
    hint:
      accounts.length > 1
        ? 'どの送金も、ロックを 1 つ持ったまま別のロックを待っています。どの口座を先にロックするかを、すべての送金でそろえるにはどうしますか。'
        : '`from` と `to` が同じ口座のときなどに、すでに持っているロックを要求していませんか。',
  }),
  'account-locks-kept': ({ accounts, hasFailed }) => ({
    found: `\`transfer\` は${hasFailed ? 'エラーで失敗し' : '戻り'}、口座 ${accounts.join('、')} をロックしたままにしました。`,
    expected: `${hasFailed ? 'エラーの後でも' : ''}両方のロックを解放します。そうしないと、後の送金が待ち続けます。`,
    hint: '2 つのロックを解放するのはどの行ですか。関数がどのように終わっても、その行は動きますか。',
  }),
  'overdraft-not-refused': (values) => ({
    found: `${attempt(values)}\`transfer\` は${values.hangs ? '待ち続けました' : 'エラーなしで戻りました'}。`,
    expected: `口座 ${values.from} のお金が足りないので、\`Error\` で失敗します。`,
    hint: '残高を `amount` と比べていますか。残高が足りないとき、`Error` を投げていますか。',
  }),
  'valid-transfer-refused': (values) => ({
    found: `${attempt(values)}\`transfer\` はエラー ${values.error} で失敗しました。`,
    expected: `口座 ${values.from} の残高は足りているので、成功します。`,
    hint: 'どんな条件で送金を拒否していますか。拒否するのは、`from` の残高が `amount` より少ないときだけです。',
  }),
  'no-error-object': ({ error }) => ({
    found: `口座のお金が足りませんでした。\`transfer\` は、\`Error\` オブジェクトではない ${error} を投げました。`,
    expected: '理由を書いた `new Error(…)` を投げます。',
    hint: '口座のお金が足りないとき、どんな値を投げていますか。',
  }),
  'refused-transfer-moved-money': ({ id, found, expected }) => ({
    found: `\`transfer\` はお金が足りずに失敗しました。しかし、口座 ${id} の残高を ${expected} から ${found} に変えました。`,
    expected: `拒否された送金は何も変えないので、残高は ${expected} のままです。`,
    hint: '最初に書き込む前に、残高を確認していますか。',
  }),

  // Workers
  'wrong-prime-count': ({ call, found, expected, primes }) => ({
    found: `\`${call}\` が ${found} を返しました。`,
    expected: `${expected} を返します。範囲は始まりを含み、終わりを含みません。素数は${primes.length > 0 ? ` ${primes.join('、')} の` : ''} ${expected} 個です。`,
    rule: '`countPrimes` は、`from` <= p < `to` の素数 p を数える',
    hint: 'どの数を数えていますか。0、1、2、9 のような平方数、範囲の両端を確認してください。',
  }),
  'invalid-range': ({ from, to }) => ({
    found: `あなたのコードが \`workers.run(${from}, ${to})\` を呼び出しました。`,
    expected: '2 つの整数を渡します。2 つ目は 1 つ目以上です。',
    hint: '範囲が 10 から 13、ワーカーが 8 つのときの、各部分の境目を手で計算してください。',
  }),
  'sum-differs': ({ results, found, expected }) => ({
    found: `このテストのワーカーは、架空の個数 ${results.join('、')} を返しました。\`countPrimesOn\` は ${found} を返しました。`,
    expected: `これらの合計 ${expected} を返します。`,
    hint: 'すべての個数を足していますか。`sum += await …` のように、合計を読んでから書くまでの間に `await` がありませんか。',
  }),
  'workers-too-slow': ({ numbers, workers, found, expected }) => ({
    found: `\`countPrimesOn\` が調べる数は ${numbers} 個で、ワーカーは ${workers} 個でした。ワーカーは 1 つの数に 1 ms かかります。あなたのコードは ${found} ms かかりました。`,
    expected: `約 ${expected} ms で終わります。すべてのワーカーが、それぞれ約 ${expected} 個の数を同時に調べます。`,
    hint: 'どのワーカーにも、ほぼ同じ長さの部分を渡していますか。最初の `await` の前に、すべてのワーカーを開始していますか。',
  }),
  'wrong-parts': ({ number, from, to, workers }) => ({
    found: `テストは、${from} から ${to - 1} までの数について \`countPrimesOn(workers, ${from}, ${to})\` を呼び出しました。あなたのコードは ${number} を${workers === 0 ? 'どのワーカーにも渡しませんでした' : ` ${workers} つのワーカーに渡しました`}。`,
    expected: `${from} から ${to - 1} までの数をそれぞれ 1 つのワーカーに渡し、ほかの数は渡しません。\`workers.run(a, b)\` は a から b - 1 までの数を調べます。`,
    hint: '`from` から `to` まで、すべての部分をワーカーに渡していますか。各部分は、前の部分の終わりから始まりますか。',
  }),
  'wrong-speed-up': ({ share, workers, found, expected, seconds }) => ({
    found: `\`speedUp(${share}, ${workers})\` が ${found} を返しました。`,
    expected: `${expected} を返します。100 秒の仕事のうち ${Number((100 * share).toFixed(1))} 秒を並列にできるとします。ワーカーが ${workers} 個なら ${seconds} 秒で終わるので、速度向上は 100 / ${seconds} です。`,
    hint: 'ワーカーに分けられるのは、並列にできる部分だけです。元の時間を新しい時間で割った値を返していますか。',
  }),

  // Shared memory
  'wrong-count': ({ way, times, found, expected }) => ({
    found: `カウンターは 7 で、ほかのスレッドは動いていませんでした。\`${way}(counter, ${times})\` の後、カウンターは ${found} でした。`,
    expected: `7 に ${times} を足すので、${expected} になります。`,
    hint: '`counter[0]` にすでにある値に足していますか。1 をちょうど `times` 回足していますか。',
  }),
  'count-lost': ({ times, added, found, expected }) => ({
    found: `カウンターは 0 でした。テストは \`addSafely(counter, ${times})\` を呼び出しました。その間に、別のスレッドが ${added} を足しました。最後に、カウンターは ${found} でした。`,
    expected: `あなたのコードの ${times} と別のスレッドの ${added} で、${expected} になります。`,
    hint: '読み取りと加算を 1 ステップで行う `Atomics` の関数はどれですか。',
  }),
  'other-elements-changed': ({ way }) => ({
    found: `\`${way}\` が \`counter[1]\` か \`counter[2]\` を変更しました。`,
    expected: '変更するのは `counter[0]` だけです。',
    hint: 'どのインデックスを使っていますか。',
  }),
  'unsafe-uses-atomics': () => ({
    found: '`addUnsafely` が `Atomics` の関数を呼び出しました。',
    expected: '`Atomics` を使わずに `counter[0]` を読み書きします。更新が失われる様子を見るための関数だからです。',
    hint: onPurposeHint,
  }),
  'unsafe-loses-nothing': ({ times, added }) => ({
    found: `\`addUnsafely(counter, ${times})\` の間に、別のスレッドがカウンターを ${added} 回変更しました。更新は 1 つも失われませんでした。`,
    expected: '更新が失われるように、カウンターを読み、その値に 1 を足して書き込みます。',
    hint: onPurposeHint,
  }),
  'other-array-used': ({ way }) => ({
    found: `\`${way}\` が、同じメモリー上の別の配列を通してカウンターを変更しました。`,
    expected: '渡された配列 `counter` を直接使います。テストは、別の配列を通したアクセスを検査できません。',
    hint: '`counter.buffer` などから、別の配列を作っていませんか。',
  }),
  'parallel-updates-lost': ({ times, found, expected }) => ({
    found: `カウンターは 0 でした。2 つのスレッドが同時に \`addSafely(counter, ${times})\` を呼び出しました。その後、カウンターは ${found} でした。`,
    expected: `失われる更新はないので、${expected} になります。`,
  }),
};
