/** All texts of stage 11 in Japanese. */
import type { Translation } from '../../texts/texts.ts';
import type { en } from './en.ts';
import type { Calculation, Call, Cause, ErrorReason, Name, WrongResult } from './values.ts';

function got({ name, args: [a, b, c] }: Call): string {
  const items = a?.slice(1, -1);
  const inputs: Record<Name, string> = {
    evaluateModulo: `係数 ${a}、x = ${b}、素数 ${c}`,
    recoverModulo: `素数 ${b} と点 ${items}`,
    multiply: `バイト ${a} と ${b}`,
    divide: `a = ${a}、b = ${b}`,
    evaluate: `係数 ${a} と x = ${b}`,
    interpolate: `x = ${b} と点 ${items}`,
    split: `秘密 ${a}、\`shares\` = ${b}、\`threshold\` = ${c}`,
    combine: `シェア ${items || '0 個'}`,
    refresh: `\`threshold\` = ${b} とシェア ${items}`,
  };
  return `テストは、${inputs[name]} で \`${name}\` を呼びました。`;
}

const resultReasons = ({ expected, polynomial, args }: WrongResult): Record<Calculation, string> => ({
  evaluateModulo: `${polynomial} の x = ${args[1]} での値を、素数で割った余りです。`,
  recoverModulo: `点は多項式 ${polynomial} の上にあり、その定数項が秘密です。`,
  multiply: 'GF(256) での、この 2 つのバイトの積です。',
  divide: `GF(256) では、${expected} に ${args[1]} を掛けると ${args[0]} になるからです。`,
  evaluate: `${polynomial} の x = ${args[1]} での値を、GF(256) で計算したものです。`,
  interpolate: `点は GF(256) の多項式 ${polynomial} の上にあり、これはその x = ${args[1]} での値です。`,
  combine: 'テストは、この秘密からシェアを作りました。',
});

const errorReasons: Record<ErrorReason, string> = {
  'divisor-zero': '0 で割ることはできません。',
  'empty-secret': '分割する秘密がありません。',
  'threshold-below-2': 'しきい値が 2 未満だと、シェア 1 つで秘密がわかってしまいます。',
  'threshold-above-shares': 'シェアの数がしきい値より少ないので、誰も秘密を復元できません。',
  'too-many-shares': '0 以外のバイトは 255 個しかなく、シェアごとに別の x が必要です。',
  'one-share': 'シェアは 2 つ以上必要です。',
  'same-x': '同じ x のシェアが 2 つあります。シェアの x は最後のバイトです。',
  'different-lengths': '同じ秘密のシェアは、すべて同じ長さです。',
  'x-only': 'これらのシェアには x だけがあり、秘密のバイトがありません。',
};

const resultHints: Record<Cause, string> = {
  evaluateModulo: '各項を表示してください。すべての係数を、正しい x の次数で使っていますか。',
  recoverModulo: 'どの点にも項があり、その点の x を使っていますか。割り算では逆元を掛けていますか。',
  multiply:
    'ビットをずらすなら、XOR で足し、9 ビット目を 0x11b で消します。対数を使うなら、べき乗は 255 回で一周します。',
  divide: 'どちらのバイトの逆元を使っていますか。`a` が 0 ならどうなりますか。',
  evaluate: 'x⁰ = 1 から順に、各項を表示してください。`multiply` で掛け、XOR で足していますか。',
  combine: 'すべてのシェアを使い、最後のバイトを x にしていますか。補間したバイトを、そのまま返していますか。',
  interpolate: '特別扱いをせずに、すべての点と渡された x を使っていますか。+ と − は XOR にしていますか。',
  inexact: '数が正確なのは 2⁵³ までで、ビット演算は 32 ビットです。掛け算のたびに余りを取っていますか。',
  'out-of-range': '途中の結果を表示してください。最初に負の数、大きすぎる数、小数、undefined になるのはどれですか。',
  'zero-factor': 'どちらかが 0 のとき、コードはどうなりますか。0 には対数がありません。',
  'other-field': 'この積は、多項式 0x11d なら正しい値です。課題が使う多項式はどれですか。',
  'constant-last': '最初の係数が定数項です。係数をどの順番で読んでいますか。',
};

export const ja: Translation<typeof en> = {
  title: '秘密分散',
  milestones: {
    'prime-field': {
      title: '十分な数の点から、多項式の x = 0 での値がわかる',
      rule: 'Shamir 1979：k 個の点で k − 1 次の多項式が決まる',
      hints: [
        '2 つの点で直線が決まります。(1, 7) と (2, 9) を通る直線はどれで、x = 0 での値はいくつですか。',
        'ラグランジュの公式には、点ごとに 1 つの項があります。その項は、その点では y、ほかの点では 0 になります。何を掛けて、何で割ればよいですか。',
        '素数を法とする計算で b で割るには、b に掛けると 1 になる数を掛けます。また、負の数に `%` を使うと何が返りますか。',
      ],
    },
    bytes: {
      title: 'バイトの掛け算と割り算が AES と同じ結果になる',
      rule: 'FIPS 197 §4.2：GF(256)、法は x⁸ + x⁴ + x³ + x + 1',
      hints: [
        'バイトの各ビットは多項式の係数で、足し算は XOR です。3 × 7 を紙の上で計算してください。128 に 2 を掛けると、9 番目のビットはどうなりますか。',
        '2 を掛けるには、左に 1 ビットずらします。結果が 9 ビットになったら、0x11b と XOR を取ります。この手順から、ほかの積をどう作れますか。',
        '0 以外のバイトはすべて 3 のべき乗で、255 回で元に戻ります。指数の和と差は、どう扱えばよいですか。また、0 の指数は何ですか。',
      ],
    },
    polynomials: {
      title: 'バイトの多項式を、その点から復元できる',
      rule: 'ラグランジュ補間',
      hints: [
        '公式は、素数で書いたものと同じです。+、−、×、÷ は、それぞれどの演算に置き換わりますか。',
        'GF(256) では、足し算も引き算も XOR です。`+` や `-` が残っていないか、探してください。',
        '`recoverModulo` は x = 0 での値を返します。公式のどこにその 0 がありますか。ほかの x では、そこに何が入りますか。',
      ],
    },
    'split-and-combine': {
      title: '必要な数のシェアがあれば、どの組み合わせでも秘密を復元できる',
      rule: 'Shamir 1979。形式は HashiCorp Vault と同じで、シェアの最後のバイトが x',
      hints: [
        '秘密のバイトごとに、別の多項式があります。秘密はどの係数ですか。また、シェアに使ってはいけない x はどれですか。',
        'シェアはどんな順序でも届き、欠けているものもあります。シェアの x は、シェアのどこからわかりますか。',
        '多項式の係数を数えてください。`threshold` 個の点で、`threshold` 個の係数が決まります。次に、`combine` が使うシェアの数を数えてください。',
      ],
    },
    limits: {
      title: '使えないシェアやしきい値はエラーになる',
      rule: '2 ≤ しきい値 ≤ シェアの数 ≤ 255。同じ x は 1 回だけ',
      hints: [
        'シェアごとに別のバイトを x として使い、0 は使えません。シェアはいくつまで作れますか。',
        'x が同じで、ほかのバイトが違うシェアもあります。そのとき、ラグランジュの公式は何で割りますか。',
        '最初の 2 つだけでなく、すべてのシェアを確認してください。最初のものより短いシェアも、長いシェアもあります。',
      ],
    },
    'perfect-secrecy': {
      title: 'シェアが 1 つ足りなければ、秘密について何もわからない',
      rule: 'Shamir 1979：シェアが `threshold` 個未満なら、どの秘密も同じ確率',
      hints: [
        'しきい値が 2 で、シェアが 1 つあるとします。256 通りの秘密それぞれについて、このシェアを通る直線は何本ありますか。どの秘密でも同じ数になるはずです。',
        '定数項以外の係数は、256 通りのどの値にもなり、互いに無関係でなければなりません。あなたの係数は 0 にもなりますか。',
        '秘密の 1 番目のバイトに使う乱数と、2 番目のバイトに使う乱数を書き出してください。両方にある乱数や、どちらにもない乱数はありませんか。',
      ],
    },
    refresh: {
      title: '新しいシェアは同じ秘密を復元するが、古いシェアとは組み合わせられない',
      rule: 'Herzberg ほか 1995：x = 0 で 0 になるランダムな多項式を足す',
      hints: [
        '2 つの多項式の和も多項式です。片方が x = 0 で 0 なら、和の x = 0 での値は何ですか。',
        '新しいシェアは、古いシェアと同じ人のものです。その x は何ですか。',
        '足す多項式を `split` の多項式と比べてください。乱数の係数の数は同じで、バイトごとに新しい乱数を使います。違うのは定数項だけです。',
      ],
    },
    slip39: {
      title: 'SLIP-39 の形式のシェアから復元できる',
      rule: 'SLIP-39：x = 0 から 15 の点で `interpolate` を呼び、x = 254 と 255 での値を求める',
      hints: [
        'ここで使うのは、あなたの `interpolate` だけです。SLIP-39 のシェアの番号は 0 から始まります。あなたのシェアにはない x はどれですか。',
        '`interpolate` は x = 0 から 15 までの点を最大 16 個受け取り、x = 254 と 255 での値を返します。',
        '好きな多項式を 1 つ選び、0、1、2 での値を `evaluate` で求めてください。次に、255 での値を `interpolate` と `evaluate` で比べてください。',
      ],
    },
  },
  mistakes: {
    'argument-changed': (v) => ({
      found: `${got(v)}コードは、引数の配列を書き換えました。`,
      expected: '引数はそのままにします。呼び出した側がまだ使うからです。',
      hint: '要素への代入や、`sort`、`reverse`、`pop`、`splice` を探してください。',
    }),
    'wrong-type': (v) => ({
      found: `${got(v)}戻り値は ${v.result} でした。`,
      expected: `0 から 255 までの整数の普通の配列${v.name === 'combine' ? '' : '（シェア）を並べた配列'}を返します。`,
      hint: resultHints['out-of-range'],
    }),
    'wrong-result': (v) => ({
      found: `${got(v)}戻り値は ${v.result} でした。`,
      expected: `${v.expected} を返します。${resultReasons(v)[v.name]}`,
      hint: resultHints[v.cause],
    }),
    'no-error': (v) => ({
      found: `${got(v)}コードは例外を投げ${v.returnsError ? 'ずに、戻り値として返しました' : 'ませんでした'}。`,
      expected: `例外を投げます。${errorReasons[v.reason]}`,
      hint: 'この引数を拒否するはずの条件はどれですか。そこで `throw` していますか。',
    }),
    'valid-refused': (v) => ({
      found: `${got(v)}コードは例外「${v.error}」を投げました。`,
      expected: '2 ≤ `threshold` ≤ `shares` ≤ 255 を満たすので、シェアを返します。',
      hint: 'この例外を投げるのはどの条件ですか。等しい場合を許していますか。',
    }),
    'wrong-shape': (v) => ({
      found: `${got(v)}コードは、長さ ${v.count === v.expectedCount ? `${v.length} のシェア` : `${v.count} のリスト`}を返しました。`,
      expected: `長さ ${v.expectedLength} のシェアを ${v.expectedCount} 個返します。シェアは、秘密の 1 バイトごとに 1 バイトと、最後の x です。`,
      hint: 'ループはどの x を順に使い、それぞれのシェアに何を入れますか。',
    }),
    'wrong-x': (v) => ({
      found: `${got(v)}コードは x = ${v.x} のシェアを${v.x === 0 ? '' : ' 2 つ'}返しました。`,
      expected: `シェアごとに、1 から 255 までの別の x を使います。${v.x === 0 ? 'x = 0 のシェアは秘密そのものです' : '同じ x のシェアは 1 つ分にしかなりません'}。`,
      hint: 'シェアの x は最後のバイトです。それを決めるのはどの行ですか。',
    }),
    'shares-do-not-fit': (v) => ({
      found: `${got(v)}返されたシェアのうち x = ${v.used} のものから復元すると、秘密は ${v.result} になりました。`,
      expected: `元の秘密 ${v.expected} になります。どの ${v.threshold} 個のシェアからでも復元できる必要があります。`,
      hint: '多項式の係数は `threshold` 個で、定数項は合っていますか。すべてのシェアについて、そのシェアの x で計算していますか。',
    }),
    'x-changed': ({ before, after }) => ({
      found: `\`refresh\` が受け取ったシェアの x は ${before}、返したシェアの x は ${after} でした。`,
      expected: '新しいシェアの x は、元のシェアと同じです。',
      hint: 'シェアの最後のバイトは x です。それを残していますか。',
    }),
    'not-repeatable': ({ name }) => ({
      found: `${name} に同じ引数を 2 回渡すと、違う結果が返りました。`,
      expected: '同じ結果を返します。乱数はすべて引数 `random` から取ります。',
      hint: '`Math.random` や、関数の外にあって値が変わる変数を探してください。',
    }),
    'wrong-random-use': ({ name, position, threshold, length, bytes }) => ({
      found: `テストは、${length} バイトの秘密と \`threshold\` = ${threshold} で \`${name}\` を 2 回呼びました。2 回目は \`random[${position}]\` だけを変えました。シェアは${bytes === 0 ? '変わりませんでした' : `、秘密の ${bytes} バイト分が変わりました`}。`,
      expected: 'シェアは、秘密の 1 バイト分だけ変わります。どの乱数も、係数として 1 回だけ使うからです。',
      hint: '秘密の各バイトが `random` のどの要素を使うかを書き出してください。抜けや重複はありませんか。',
    }),
    'random-not-uniform': ({ name, position, threshold, values }) => ({
      found: `テストは \`threshold\` = ${threshold} で \`${name}\` を 256 回呼び、\`random[${position}]\` を 0 から 255 まで変えました。あるシェアの最初のバイトは、${values} 通りにしかなりませんでした。`,
      expected: '256 通りすべてになります。ありえない値があると、シェアから秘密の情報が漏れます。',
      hint: '乱数のバイトが 0 でも、ほかと同じ値でも、そのまま使っていますか。',
    }),
    'x-reveals-secret': ({ name, one, other }) => ({
      found: `テストは、秘密だけを変えて \`${name}\` を 2 回呼びました。シェアの x は、1 回目は ${one}、2 回目は ${other} でした。`,
      expected: 'どちらも同じ x にします。そうしないと、x から秘密の情報が漏れます。',
      hint: 'シェアの x を決めるのはどの行ですか。そこでは秘密を使えません。',
    }),
    'secret-excluded': ({ name, x, y, secret }) => ({
      found: `テストは、秘密のバイト ${secret} と \`threshold\` = 2 で、256 通りの乱数を \`${name}\` に渡しました。x = ${x} のシェアの値は、一度も ${y} になりませんでした。`,
      expected: `シェアはどの値にもなります。そうしないと、値が ${y} のシェアを持つ人に、秘密が ${secret} ではないとわかります。`,
      hint: '係数は乱数のバイトそのものですか。秘密によって変わってはいけません。',
    }),
    'pairs-missing': ({ name, x, pairs, secret }) => ({
      found: `しきい値が 3 で秘密が ${secret} のとき、${name} が返す x = ${x.join(' と ')} のシェアの値の組は、65536 通りのうち ${pairs} 通りだけです。そのため、2 人が協力すると、一部の秘密を除外できます。`,
      expected: '65536 通りすべてになります。2 つの乱数の係数は、それぞれ 0 から 255 までのどの値にもなるからです。',
      hint: '乱数のバイトが 0 でも、ほかと同じ値でも、そのまま使っていますか。',
    }),
    'too-few-are-enough': ({ name, used, threshold }) => ({
      found: `${name} が返したシェアのうち ${used} 個だけで、秘密を復元できました。`,
      expected: `しきい値は ${threshold} なので、${used} 個では秘密について何もわかりません。`,
    }),
  },
};
