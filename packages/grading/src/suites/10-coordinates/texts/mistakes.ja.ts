/** The mistakes of stage 10, in Japanese. */
import type { MistakesTranslation } from '../../../texts/texts.ts';
import type { mistakes as en } from './mistakes.en.ts';
import { both, type Call, type PositionCause, type WrongStep } from './values.ts';

const positionHints: Record<PositionCause, string> = {
  unknown: '位置の差、その長さ、返す位置は、どんな値ですか。ステップ 2 の例題と比べてください。',
  opposite: '動く距離は合っていますが、向きが逆です。差と移動量の符号を、ステップ 2 の例題と比べてください。',
  'not-a-unit': '力は、動く距離そのものです。方向ベクトルの長さはいくつですか。',
};

const called = ({ name, amount, coordinates: [own, other] }: Call): string =>
  `テストは、位置 ${own.position} のメンバーと位置 ${other.position} の相手について、${amount && `${name === 'applyForce' ? '力' : '時間'} ${amount} で `}\`${name}\` を呼びました。`;

const measured = ({ coordinates: [own, other], estimate, time }: WrongStep): string =>
  `誤差 ${own.error} のメンバー n1 が、位置 ${other.position}、誤差 ${other.error} の n2 に ping を送ります。推定は ${estimate}、時間は ${time} です。`;

export const mistakes: MistakesTranslation<typeof en> = {
  'argument-changed': (v) => ({
    found: `${called(v)}コードは、引数の座標を書き換えました。`,
    expected: '引数は呼び出し側がまだ使うので、変えません。',
    hint: '受け取った座標やその `vector` を変更しているのは、どの行ですか。代入ではコピーは作られません。`{ ...own }` も、`vector` は `own` と共有したままです。',
  }),
  'not-a-coordinate': (v) => ({
    found: `${called(v)}2 つの誤差は ${both(v, 'error').join(' と ')} でした。新しい座標の \`${v.field}\` は ${v.value} です。`,
    expected: '新しい座標は 8 次元で、値はすべて有限の数です。',
    hint: /NaN|Infinity/.test(v.value)
      ? '計算の途中で、最初に有限でなくなる数はどれですか。0 で割ると NaN や Infinity になります。配列全体や、配列にない要素を使った計算も NaN になります。'
      : '関数は、元の座標のすべてのフィールドを持つ座標を返していますか。',
  }),
  'wrong-distance': (v) => ({
    found: `${called(v)}高さは ${both(v, 'height').join(' と ')}、補正値は ${both(v, 'adjustment').join(' と ')} です。戻り値は ${v.result} でした。`,
    expected: `${v.expected} を返します。位置の間の直線距離 ${v.gap} に、両方の高さ${v.isNegative ? 'を足します。補正値は、足すと合計が 0 以下になるので足しません' : 'と補正値を足します'}。`,
    hint: `直線距離は、レポートの値と同じですか。合計には、両方の高さと両方の補正値が入っていますか。合計が 0 ${v.isNegative ? '以下の' : 'より大きい'}とき、何を返していますか。`,
  }),
  'wrong-position': (v) => ({
    found: `${called(v)}返された位置は ${v.result} でした。`,
    expected: `${v.expected} です。この力で、\`own\` は \`other\` ${v.amount.startsWith('-') ? 'に向かって' : 'から離れる向きに'}まっすぐ ${v.amount.replace('-', '')} 動きます。`,
    hint: positionHints[v.cause],
  }),
  'other-field-changed': (v) => ({
    found: `${called(v)}結果の \`error\` か \`adjustment\` が、\`own\` と違います。`,
    expected: '力が変えるのは、位置と高さだけです。',
    hint: '結果が `own` から引き継ぐフィールドはどれですか。',
  }),
  'not-repeatable': ({ name = 'onRoundTrip' }) => ({
    found: `テストは、同じ引数と同じ \`choose\` の結果で、\`${name}\` の呼び出しを繰り返しました。2 回目は違う座標になりました。`,
    expected: '同じ座標になります。データは `state` だけに保存し、乱数は `choose` だけから得ます。',
    hint: '`Math.random` や、関数の外の変数を探してください。',
  }),
  'not-pushed-apart': ({ force, moved }) => ({
    found: `\`own\` と \`other\` は同じ位置にいます。テストは、\`own\` を ${force} 動かす力で \`applyForce\` を呼びました。動いたのは ${moved} でした。`,
    expected: `ランダムな方向に ${force} 動きます。そうしないと、同じ位置のメンバーが離れません。`,
    hint: '位置が同じときは、1 つの数だけが `force` だけ変わります。',
  }),
  'too-few-directions': ({ pushes, axes }) => ({
    found: `\`own\` と \`other\` は同じ位置にいます。テストは \`applyForce\` を ${pushes} 回呼びました。ランダムな移動に使われた軸は、8 本のうち ${axes} 本だけでした。`,
    expected: '8 本の軸をすべて使います。そうしないと、メンバーが地図のすべての次元に広がりません。',
    hint: '`choose` に、ベクトルのすべてのインデックスを渡していますか。選ばれた軸が動いていますか。',
  }),
  'wrong-height': (v) => ({
    found: `\`own\` と \`other\` は ${v.gap} 離れていて、高さは ${both(v, 'height').join(' と ')} です。テストは力 ${v.amount} で \`applyForce\` を呼びました。返された高さは ${v.result} でした。`,
    expected: v.formula.endsWith(`= ${v.expected}`)
      ? `${v.expected} です。課題の式では ${v.formula} です。`
      : `${v.expected} です。${v.formula ? `高さは \`minHeight\`（0.01 ms）より低くしません。式だけでは ${v.formula} となり、低すぎます` : '位置が同じときは、高さを変えません'}。`,
    hint: v.formula
      ? '高さの式には、どんな値が入っていますか。その結果を、`minHeight` 以上にして返していますか。'
      : '高さを変えているのはどの行ですか。',
  }),
  'wrong-move': (v) => ({
    found: `${measured(v)}\`onRoundTrip\` は n1 を ${v.own} から ${v.result} に動かしました。`,
    expected:
      v.force === '0 ms'
        ? `n1 は ${v.expected} にとどまります。`
        : `n1 は n2 ${v.force.startsWith('-') ? 'に近づいて' : 'から離れて'}、${v.expected} に動きます。`,
    hint:
      v.result === v.own
        ? '`onRoundTrip` は、0 でない力で `applyForce` を呼ぶところまで進みますか。その結果を `state.own` に保存していますか。'
        : 'これは最初の ping です。`time` と `estimate` は、レポートの値と同じですか。同じなら、重みと `applyForce` の引数はどんな値ですか。ステップ 4 の例と比べてください。',
  }),
  'wrong-error': (v) => ({
    found: `${measured(v)}\`onRoundTrip\` の後、n1 の誤差は ${v.result} です。`,
    expected: `誤差は ${v.expected} です。重みは ${v.weight} で、誤差の式の結果は ${v.unlimited} です。上限は \`maxError\` です。`,
    hint: '相対誤差、重み、`onRoundTrip` の最後の `state.own.error` は、どんな値ですか。ステップ 4 の手順 2 と 3 と比べてください。`estimate` と `time` は、力の計算と同じ値を使います。',
  }),
  'invalid-stored': ({ field, value }) => ({
    found: `テストは、\`${field}\` が ${value} の不正な測定で \`onRoundTrip\` を呼びました。コードは \`state\` を変えました。`,
    expected: `この測定は無視して、\`state\` を変えません。${field === 'seconds' ? '時間は 0 から 10 秒までです' : '座標は 8 次元で、値はすべて有限の数です'}。不正な値は、ほかのメンバーにも広がることがあります。`,
    hint: `\`${field}\` を検査していますか。この値では、その結果はどうなりますか。その後、\`onRoundTrip\` は \`state\` を変える前に戻っていますか。`,
  }),
  'valid-ignored': ({ time }) => ({
    found: `${time} の往復で、座標が変わりませんでした。`,
    expected: '0 から 10 秒までの時間はありえるので、座標が動きます。',
    hint: 'この時間について、それぞれの検査の結果はどうなりますか。0 も 10 も有効です。',
  }),
  'wrong-median': ({ name, times, result, expected }) => ({
    found: `メンバー ${name} への最近の ping は、順に ${times} でした。その後の \`onRoundTrip\` の移動は、時間 ${result} に相当します。`,
    expected: `${expected} を使います。${times.includes(',') ? '1 回だけの外れた ping は無視し、経路の変化には従います。' : `${name} の時間はこれだけで、ほかのメンバーの時間は使いません。`}${times.split(',').length > 3 ? '課題で残すのは 3 回分ですが、あなたのコードはそれより多く使っているので、5 回分で比べます。' : ''}`,
    hint: `\`state.latencies.${name}\` は、レポートと同じで古い順ですか。力の計算には、どの時間を使っていますか。あなたの選び方は、ステップ 6 の A から C のすべてに合いますか。`,
  }),
  'too-many-times': ({ name, count }) => ({
    found: `\`state.latencies\` には、${name} の時間が ${count} 個あります。`,
    expected: '最後の 3 個だけを残します。',
    hint: '保存したリストから最も古い時間を取り除くのは、どの行ですか。',
  }),
  'wrong-adjustment': ({ count, sum, result, expected, padded }) => ({
    found: `ping ごとに、ステップ 6 の \`time\` から補正値を含まない新しい距離を引いた値がサンプルになります。最後の ${count} 個の合計は ${sum} です。\`onRoundTrip\` は補正値を ${result} にしました。`,
    expected: `サンプルの平均の半分、${expected} です。${padded ? `20 個に足りない分を 0 と数えるなら、${padded} も正しい値です。` : ''}`,
    hint: '`state.adjustmentSamples` には、どんな値が入っていますか。合計がレポートの値と違っていればステップ 7 の手順 1 と 2 を、合っていれば手順 3 を確かめてください。',
  }),
  'wrong-map': ({ rounds, error, largest }) => ({
    found: `クラウドの 20 のリージョンのメンバーが、それぞれ ${rounds} 回 ping を送りました。推定を実際の往復時間と比べると、半数が ${error}% 以上ずれていました。`,
    expected: `半数の推定のずれが ${largest}% 以下になります。`,
    hint: '`onRoundTrip` の力は、どんな値ですか。動きが小さすぎたり大きすぎたりしませんか。',
  }),
};
