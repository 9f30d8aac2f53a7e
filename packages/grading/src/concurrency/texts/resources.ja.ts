/** Mistakes of stage 01 in Japanese: channels, accounts, workers and shared memory. */
import type { MistakesTranslation } from '../../texts/texts.ts';
import type { resources as en } from './resources.en.ts';

const call = (name: string): string => `\`${name}\``;

interface ChannelSituation {
  capacity: number;
  sends: number;
  receives: number;
  isClosed: boolean;
}

const situation = ({ capacity, sends, receives, isClosed }: ChannelSituation): string =>
  `容量 ${capacity} のチャネルで、send が ${sends} 回、receive が ${receives} 回呼び出され${isClosed ? '、チャネルが閉じられ' : ''}ました。`;

export const resources: MistakesTranslation<typeof en> = {
  // Channels
  'wrong-receiver': ({ receive, value, due }) => ({
    found: `\`receive() #${receive}\` が ${value} を返しました。`,
    expected: `値も呼び出し元も順番を守るので、この値を返すのは \`receive() #${due}\` です。`,
    hint: 'いつも、最も古い値と、最も長く待っている呼び出し元を選んでいますか。起こされてまだ再開していない呼び出し元を、新しい呼び出し元が追い越せませんか。',
  }),
  'send-overtaken': ({ send }) => ({
    found: `${call(send)} がまだ待っている間に、後の \`send\` が成功しました。`,
    expected: '次に空いた場所は、いちばん長く待っている送り手のものです。',
    hint: '空いた場所は、待っている送り手のどれに渡しますか。その送り手を飛ばしたり、新しい送り手が先に場所を取ったりしませんか。',
  }),
  'send-after-close': ({ send, hangs }) => ({
    found: `\`close\` の後に呼び出された ${call(send)} が、${hangs ? '待っています' : '成功しました'}。`,
    expected: 'チャネルは閉じているので、失敗します。',
    rule: '`close` の後、新しい送信は失敗し、受信側は残りの値の後に `closed` を受け取る',
    hint: '`send` は、チャネルが閉じているかどうかをどの時点で確認しますか。',
  }),
  'early-send-rejected': ({ send, error }) => ({
    found: `\`close\` の前に呼び出された ${call(send)} が、「${error}」で失敗しました。`,
    expected: 'その値は、まだ受け取ることができます。',
    hint: '`close` が影響するのは、すでに待っている送り手ですか。後から来る送り手だけですか。',
  }),
  'wrong-waiting-sends': ({ found, expected, ...rest }) => ({
    found: `${situation(rest)}待っている send は ${found} 個です。`,
    expected: `${expected} 個です。send が待つのは、その値に空きも受け手もない間だけです。`,
    rule: 'チャネルが満杯の間、送信側は待つ',
    hint: 'チャネルが満杯になるのはいつですか。空きができたとき、待っている送信者を起こすのはどの行ですか。',
  }),
  'wrong-received-values': ({ found, expected, ...rest }) => ({
    found: `${situation(rest)}値を返した receive は ${found} 個です。`,
    expected: `${expected} 個です。値があるのに、受け手が待つことはありません。`,
    hint: '1 つの値を `send` から `receive` まで追ってください。待っている間、`close` のとき、値が `undefined` のときに失われませんか。',
  }),
  'wrong-closed-receives': ({ found, expected, ...rest }) => ({
    found: `${situation(rest)}\`{ kind: 'closed' }\` を返した receive は ${found} 個です。`,
    expected: `${rest.isClosed ? 'ほかの receive は値を返すので' : 'チャネルは開いているので'}、${expected} 個です。`,
    rule: '`close` の後、新しい送信は失敗し、受信側は残りの値の後に `closed` を受け取る',
    hint: 'もう値が届かなくなると、受け手はチャネルが閉じたことを知ります。そのとき、まだ待っている受け手はどれですか。',
  }),
  'value-received-twice': ({ value }) => ({
    found: `1 回だけ送られた ${value} が、2 回受け取られました。`,
    expected: 'どの値も、受け取られるのは 1 回です。',
    hint: '受け手に渡した値が、キューにも残っていませんか。',
  }),
  'value-never-sent': ({ value }) => ({
    found: `送られていない ${value} が受け取られました。`,
    expected: '受け取られるのは、送られた値だけです。',
    hint: '受け手が起こされ、再開する前に別の受け手が値を取りました。最初の受け手は何を読みますか。',
  }),
  'wrong-received-object': ({ result }) => ({
    found: `\`receive()\` が ${result} を返しました。`,
    expected: "`{ kind: 'value', value }` か `{ kind: 'closed' }` を返します。",
    hint: '結果を、`packages/concurrency/src/stage.ts` の型 `Received` と比べてください。',
  }),

  // Accounts
  'access-without-lock': ({ id, access, unlocked }) => ({
    found: `口座 ${unlocked} のロックを持たずに、送金が${unlocked === id ? 'その口座' : `口座 ${id} `}${access === 'read' ? 'を読み取りました' : 'に書き込みました'}。`,
    expected: '最初の読み取りから最後の書き込みまで、両方のロックを持ちます。',
    hint: '口座を使っているのはどの行ですか。ロックを持っている部分と比べてください。',
  }),
  'money-in-transit': ({ found, expected }) => ({
    found: `送金がロックを解放した時点で、口座の合計は ${found} でした。`,
    expected: `${expected} です。お金が届くまで、送金は両方のロックを持ちます。`,
    hint: '2 つの書き込みの間に、別の送金が動くかもしれません。そこで持っているのはどのロックですか。',
  }),
  'wrong-balance': ({ id, before, found, expected, transfers }) => ({
    found: `口座 ${id} の残高は ${before} でした。${transfers.map(call).join('、')} の後は ${found} です。`,
    expected: `${expected} です。`,
    hint: '書き込んだ残高を、その前に読んだ残高と比べてください。差は `amount` ですか。残高の確認から最後の書き込みまで、両方のロックを持っていましたか。',
  }),
  deadlock: ({ transfers, accounts }) => ({
    found: `${transfers.map(call).join('、')} が終わりません。${accounts.length === 0 ? '持たれているロックはありません' : `ロックが持たれたままの口座は ${accounts.join('、')} です`}。`,
    expected: 'ほかの送金が何をしていても、どの送金も終わります。',
    rule: 'すべての送金は、各ロックを同じ順番で 1 回だけ取得し、解放する',
    ...(accounts.length === 1 && {
      hint: '自分がすでに持っているロックや、前の送金が解放しなかったロックを要求していませんか。',
    }),
  }),
  'account-locks-not-released': ({ accounts }) => ({
    found: `送金はすべて終わりましたが、口座 ${accounts.join('、')} のロックが持たれたままです。`,
    expected: 'エラーの後でも、送金は両方のロックを解放します。',
    hint: '`read` や `write` が失敗したとき、2 つのロックをそれぞれ解放するのはどの部分ですか。',
  }),
  'overdraft-accepted': ({ transfer, balance, hangs }) => ({
    found: `口座 \`from\` の残高は ${balance} ですが、${call(transfer)} は${hangs ? '終わりません' : '成功しました'}。`,
    expected: '口座のお金が足りないので、失敗します。',
    hint: '残高と金額を比べるのはいつですか。',
  }),
  'transfer-refused': ({ transfer, error }) => ({
    found: `\`${transfer}\` が「${error}」で失敗しました。`,
    expected: '残高は足りているので、成功します。',
    hint: 'どんな条件で送金を拒否していますか。拒否するのは、`from` の残高が `amount` より少ないときだけです。',
  }),
  'no-error-object': ({ transfer, error }) => ({
    found: `${call(transfer)} が ${error} で失敗しました。`,
    expected: '理由を伝える `Error` で失敗します。',
    hint: '口座のお金が足りないとき、どんな値を投げていますか。',
  }),
  'failed-transfer-moved-money': ({ transfer, balances }) => ({
    found: `${call(transfer)} は失敗しましたが、口座の残高は ${balances.join(' と ')} です。`,
    expected: '拒否された送金は何も変えないので、残高は元のままです。',
    hint: '最初に書き込む前に、残高を確認していますか。',
  }),

  // Workers
  'invalid-range': ({ from, to }) => ({
    found: `あなたのコードが \`workers.run(${from}, ${to})\` を呼び出しました。`,
    expected: '2 つの整数を渡します。2 つ目は 1 つ目以上です。',
    hint: '範囲が 10 から 13、ワーカーが 8 つのときの、各部分の境目を手で計算してください。',
  }),
  'wrong-sum': ({ call: name, found, expected }) => ({
    found: `${call(name)} が ${found} を返しました。`,
    expected: `すべてのワーカーの結果の合計 ${expected} を返します。`,
    hint: 'ワーカーは別々の時刻に終わります。すべての結果を足していますか。合計を読んでから書くまでの間に `await` がありませんか。',
  }),
  'work-not-divided': ({ call: name, workers, found, expected }) => ({
    found: `ワーカーは 1 つの数に 1 ミリ秒かかります。${workers} 個のワーカーで、${call(name)} に ${found} ms かかりました。`,
    expected: `すべてのワーカーが、ほぼ同じ大きさの部分を同時に調べるので、約 ${expected} ms です。`,
    hint: 'それぞれの部分の長さはいくつですか。最初の結果を待つ前に、すべてのワーカーを開始していますか。',
  }),
  'number-left-out': ({ number, from, to }) => ({
    found: `${from} 以上 ${to} 未満の範囲のうち、${number} がどのワーカーにも渡されませんでした。`,
    expected: 'どの数も、1 つのワーカーが調べます。',
    hint: 'すべての部分を `workers.run` に渡していますか。境界や余りも含めて、範囲全体を覆っていますか。',
  }),
  'number-counted-twice': ({ number, from, to }) => ({
    found: `${from} 以上 ${to} 未満の範囲で、${number} が 2 つのワーカーに渡されたか、範囲の外にあります。`,
    expected: '範囲の中のどの数も、1 つのワーカーが調べます。',
    hint: '各部分の範囲を書き出してください。最初の部分は `from` から、ほかの部分は前の部分の終わりから始まっていますか。',
  }),
  'wrong-end-of-range': ({ found, expected }) => ({
    found: `ワーカーの部分が ${found} の手前で終わっています。`,
    expected: `範囲の終わりである ${expected} の手前で終わります。`,
    hint: '範囲を等分できないとき、残りはどうなりますか。',
  }),

  // Shared memory
  'wrong-counter': ({ call: name, before, added, found, expected }) => ({
    found: `カウンターは ${before} でした。${added === 0 ? '' : `別のスレッドが ${added} を足す間に、`}${call(name)} を呼び出すと、${found} になりました。`,
    expected: `${expected} です。`,
    ...(added === 0 && { hint: 'ループはどの値から始まり、何回動きますか。' }),
  }),
  'other-elements-changed': ({ way }) => ({
    found: `${call(way)} が \`counter[0]\` 以外の要素を変更しました。`,
    expected: 'ほかの要素は変更しません。',
    hint: 'どのインデックスを使っていますか。',
  }),
  'unsafe-uses-atomics': () => ({
    found: '`addUnsafely` が `Atomics` を使いました。',
    expected: '更新が失われる様子を見るために、`counter[0]` を普通の数のように読み書きします。',
    hint: 'この関数はわざと間違えて書きます。スレッドが 1 つだけなら、どう書きますか。',
  }),
  'unsafe-loses-nothing': ({ times, added }) => ({
    found: `別のスレッドがカウンターを ${added} 回変更しましたが、\`addUnsafely(counter, ${times})\` の更新は 1 つも失われませんでした。`,
    expected: '更新が失われるように、カウンターを読み、その値に 1 を足して書き込みます。',
    hint: 'この関数はわざと間違えて書きます。スレッドが 1 つだけなら、どう書きますか。',
  }),
  'other-array-used': ({ way }) => ({
    found: `${call(way)} が、渡された配列を使わずにメモリーを変更しました。`,
    expected: 'テストが観察できるように、`counter` と `Atomics` だけを使います。',
    hint: '同じバッファーに別の配列を作っていませんか。',
  }),
  'parallel-updates-lost': ({ times, found, expected }) => ({
    found: `2 つのスレッドが同時に \`addSafely(counter, ${times})\` を呼び出すと、カウンターは ${found} になりました。`,
    expected: `${expected} です。`,
  }),
};
