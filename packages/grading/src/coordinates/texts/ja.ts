/** All texts of stage 10 in Japanese. */
import type { Translation } from '../../texts/texts.ts';
import type { en } from './en.ts';
import type { InvalidUsed, WrongDistance, WrongPosition } from './values.ts';

const positionHints: Record<WrongPosition['cause'], string> = {
  unknown:
    '位置の差とその長さを表示してください。すべての軸を使っていますか。ランダムな方向を使うのは、同じ位置のときだけですか。',
  opposite: '正の力は 2 つを遠ざけます。あなたのコードは、座標をどちらへ動かしていますか。',
  'not-a-unit': '力は、動く距離そのものです。先に、位置の差をその長さで割ってください。',
};

export const ja: Translation<typeof en> = {
  title: 'ネットワーク座標',
  milestones: {
    distance: {
      title: '2 つの座標から、往復時間を推定できる',
      rule: 'Vivaldi、高さベクトル：位置の間の距離に、両方の高さを足す',
      hints: [
        '平面の地図では、2 点間の距離は 2 つの二乗の和の平方根です。数が 8 つあると、どう変わりますか。',
        '高さは、往復のどの部分を表しますか。メッセージは、それぞれを何回通りますか。',
        '最後に補正値を足します。補正値は負の場合もあります。合計が 0 以下なら、何を返しますか。',
      ],
    },
    spring: {
      title: 'ばねが、相手の座標との直線に沿って座標を動かす',
      rule: 'Vivaldi：力は、相手から自分への方向に働く',
      hints: [
        'あなたは 30 に、相手は 0 にいます。大きさ 10 の力で押されると、あなたはどこに行きますか。',
        '方向は、位置の差をその長さで割ったものです。方向の長さは、いつも 1 です。',
        '新しい座標を返してください。変わるのは位置だけです（あとで高さも変わります）。',
      ],
    },
    'random-direction': {
      title: '同じ位置の 2 つのメンバーは、ランダムな方向に離れる',
      rule: 'Vivaldi：最初は全員が同じ場所にいるので、方向はランダムでなければならない',
      hints: [
        '最初は、2 つのメンバーがどちらも原点にいます。あなたのコードは何で割りますか。',
        '`choose` は、配列の要素を 1 つ返します。8 つの数のベクトルには、どんな方向がありますか。',
        '方向がいつも同じだと、全員がずっと 1 本の直線上に並びます。どの軸も選ばれる必要があります。',
      ],
    },
    height: {
      title: 'アクセス回線の時間は、すべての往復に含まれる',
      rule: 'Vivaldi、高さベクトル：力は高さも変える',
      hints: [
        '自宅のメンバーは、アクセス回線が遅いとします。どの往復も、同じ時間だけ長くなります。座標のどの数が大きくなるべきですか。',
        '押す力は、位置と高さの両方を変えます。高さを計算するコードを、課題の式と比べてください。',
        'アクセス回線の時間は、0 より短くなりません。`@weekend/gossip` には、高さの最小値としてどんな値がありますか。',
      ],
    },
    confidence: {
      title: '誤差の大きいメンバーは、誤差の小さいメンバーより大きく動く',
      rule: 'Vivaldi、図 3：動く幅は、両方の誤差によって変わる',
      hints: [
        '推定と測った時間を比べてください。2 つのメンバーは、離れるべきですか、それとも近づくべきですか。力の大きさと符号はどうなりますか。',
        '重みは、自分の誤差を 2 つの誤差の和で割ったものです。新しいメンバーが古いメンバーに会うと、重みはいくつですか。逆の場合はどうですか。',
        '自分の誤差も更新してください。推定と測った時間の差を、測った時間で割ります。相手の誤差が小さいほど、測定の影響は大きくなります。',
      ],
    },
    'invalid-data': {
      title: 'ありえない測定では、何も変わらない',
      rule: 'ノードは、受け取ったデータを使う前に確認する',
      hints: [
        '相手の座標に NaN が 1 つあると、自分の位置はどうなりますか。そのあと、次のメンバーに何を送りますか。',
        '確認するものを書き出してください。往復時間、ベクトルの次元の数、座標のそれぞれの数です。',
        '時計はミリ秒単位なので、0 は正しい時間です。あなたのコードは何で割りますか。',
      ],
    },
    'latency-filter': {
      title: '1 つだけ遅いメッセージでは、何も変わらない',
      rule: 'Serf：メンバーごとに、最後の 3 回の中央値を使う',
      hints: [
        '最後の時間が 50、50、2,000 ms だとします。平均はいくつで、中央値はいくつですか。',
        'メンバーごとに経路が違います。1 つのメンバーの時間は、`state` のどこに入れますか。',
        '中央値を求めるには、時間を並べ替えます。古いものから消すには、元の配列はどの順序のままでなければなりませんか。',
      ],
    },
    adjustment: {
      title: '位置では説明できない誤差を補正する',
      rule: 'Serf：最後の 20 回の差の平均の半分',
      hints: [
        '遠回りする経路があり、それはどんな位置でも表せません。測った時間は、座標の距離とどのくらい違いますか。',
        '両方のメンバーが、補正値を距離に足します。差のうち、それぞれの分はどれだけですか。',
        '補正値を含まない距離と比べてください。含めると、補正値が自分自身を補正してしまいます。',
      ],
    },
    'cloud-regions': {
      title: '20 のクラウドリージョン間の往復時間を正しく推定する',
      rule: 'Vivaldi：推定が測定に合う',
      hints: [
        '1 つ 1 つの手順は、すでにテストしました。あとの手順が必要とするものを、途中で変えていませんか。',
        '動く幅が大きすぎると、何度も目標を飛び越えます。それを小さくするのは、課題にあるどの 2 つの数ですか。',
        '1 つのメンバーの誤差を、ラウンドごとに表示してください。小さくなりますか、変わりませんか、それとも大きく変わり続けますか。',
      ],
    },
  },
  mistakes: {
    'argument-changed': ({ call }) => ({
      found: `${call} が、受け取った座標を変えました。`,
      expected: '座標は呼び出し側のものなので、変えません。新しい座標を返してください。',
      hint: '引数やその `vector` に代入しているのはどの行ですか。先にコピーしてください。',
    }),
    'not-a-time': ({ call, result }) => ({
      found: `${call} が ${result} を返しました。`,
      expected: '秒数を返します。',
    }),
    'not-a-coordinate': ({ call }) => ({
      found: `${call} のあと、座標に有限の数でない値があるか、ベクトルの次元の数が違います。`,
      expected: '座標の値は、すべて有限の数です。',
      hint: 'NaN は、不正な引数か 0 / 0 から生まれます。どの引数を確かめていますか。0 になりうる除数はどれですか。',
    }),
    'wrong-distance': ({ a, b, result, expected, isNegative }: WrongDistance) => ({
      found: `${a} と ${b} の間の推定時間が ${result} になりました。`,
      expected: isNegative
        ? `合計が 0 以下になるので、補正値を含まない距離の ${expected} です。`
        : `${expected} になります。`,
      hint: '位置、高さ、補正値の 3 つを手で計算してください。違うのはどれですか。補正値を足さないのはどんなときですか。',
    }),
    'wrong-position': ({ call, result, expected, cause }: WrongPosition) => ({
      found: `${call} が、座標を ${result} に動かしました。`,
      expected: `${expected} に動かします。`,
      hint: positionHints[cause],
    }),
    'other-field-changed': ({ call }) => ({
      found: `${call} が、誤差か補正値を変えました。`,
      expected: '力が変えるのは、位置と高さだけです。',
      hint: '結果が `own` から引き継ぐフィールドはどれですか。',
    }),
    'random-not-from-choose': () => ({
      found: '`choose` が同じ要素を返したのに、applyForce の結果が 2 回で違いました。',
      expected: '乱数はすべて `choose` から得るので、同じ結果になります。',
      hint: '`Math.random` や、関数の外の変数を探してください。',
    }),
    'not-pushed-apart': ({ force, moved }) => ({
      found: `2 つのメンバーが同じ位置にいます。${force} の力で、片方が ${moved} 動きました。`,
      expected: `ランダムな方向に ${force} 動きます。`,
      hint: '方向は `choose` で作ります。その長さは 1 ですか。どの軸も使われますか。',
    }),
    'too-few-directions': ({ pushes, axes, dimensions }) => ({
      found: `${pushes} 回ランダムに押しましたが、${dimensions} 本の軸のうち ${axes} 本しか使われませんでした。`,
      expected: 'どの軸も使います。使わないと地図の次元が減り、推定が不正確になります。',
      hint: '方向は `choose` で作ります。その長さは 1 ですか。どの軸も使われますか。',
    }),
    'wrong-height': ({ call, result, expected }) => ({
      found: `${call} が返した高さは ${result} です。`,
      expected: `${expected} になります。`,
      hint: 'コードを高さの規則と比べてください。式、`minHeight`、同じ位置の場合の 3 つです。',
    }),
    'wrong-move': ({ own, estimate, time, weight, force, result, expected }) => ({
      found: `${own} にいるメンバーの推定は ${estimate}、測定は ${time} でした。今は ${result} にいます。`,
      expected: `重みが ${weight}、力が ${force} なので、${expected} です。`,
      hint: '推定、重み、力を表示してください。違うのはどれですか。`applyForce` の結果をすべて保存していますか。',
    }),
    'wrong-error': ({ own, estimate, time, weight, result, expected }) => ({
      found: `${own} にいるメンバーの推定は ${estimate}、手順 2 の後の時間は ${time} です。今の誤差は ${result} です。`,
      expected: `重み ${weight} で手順 4 を計算した ${expected} です。`,
      hint: 'この推定と時間で、手順 4 を手で計算してください。コードは同じ数を使い、結果を `maxError` 以下にして保存していますか。',
    }),
    'not-repeatable': () => ({
      found: '同じ状態と同じ測定に対して、onRoundTrip の結果が 2 回で違いました。',
      expected:
        '同じ結果になります。テストでは全メンバーが 1 つのファイルを共有するので、覚えておくことはすべて `state` に入れます。',
      hint: '`Math.random` や、関数の外の変数を探してください。',
    }),
    'invalid-used': ({ time, vector, height, error, adjustment }: InvalidUsed) => ({
      found: `ベクトル ${vector}、高さ ${height}、誤差 ${error}、補正値 ${adjustment} のメンバーとの ${time} の往復で、\`state\` が変わりました。`,
      expected: 'ありえない測定なので、無視します。',
      hint: 'ありえない値はどれですか。何かを保存する前に、それを確かめていますか。',
    }),
    'valid-ignored': ({ time }) => ({
      found: `${time} の往復で、座標が変わりませんでした。`,
      expected: '0 から 10 秒までの時間はありえるので、座標が動きます。',
      hint: '範囲の両端の値も受け入れていますか。',
    }),
    'wrong-median': ({ name, times, result, expected }) => ({
      found: `${name} との最近の往復は ${times} でした。メンバーは、時間が ${result} であるかのように動きました。`,
      expected: `${name} の測定値だけの中央値である ${expected} を使います。`,
      hint: '`state.latencies` を表示してください。この相手の時間が古い順に入っていますか。中央の値をどう求めていますか。',
    }),
    'too-many-times': ({ name, count }) => ({
      found: `\`state.latencies\` には、${name} の時間が ${count} 個あります。`,
      expected: '最後の 3 個か 5 個だけを残します。',
      hint: '保存したリストから最も古い時間を取り除くのは、どの行ですか。',
    }),
    'wrong-adjustment': ({ count, sum, result, expected }) => ({
      found: `測定ごとに、時間から補正値を含まない新しい距離を引いた値がサンプルになります。最後の ${count} 個の合計は ${sum} です。\`onRoundTrip\` は補正値を ${result} にしました。`,
      expected: `補正値は、サンプルの平均の半分、${expected} です。${count < 20 ? '合計を 40 で割った値でもかまいません。' : ''}`,
      hint: '`state.adjustmentSamples` を表示してください。どれも、フィルター後の時間から補正値を含まない新しい距離を引いた値ですか。最後の 20 個の平均の半分を保存していますか。',
    }),
    'wrong-map': ({ rounds, error, largest }) => ({
      found: `クラウドの 20 のリージョンで ${rounds} ラウンド測りました。推定の誤差の中央値は ${error}% です。`,
      expected: `${largest}% 以下になります。`,
      hint: '先に、前のマイルストーンを直してください。次に、動くたびに力を表示してください。動きが小さすぎたり、大きすぎたりしませんか。',
    }),
  },
};
