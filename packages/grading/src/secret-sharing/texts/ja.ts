/** All texts of stage 11 in Japanese. */
import type { Translation } from '../../texts/texts.ts';
import type { en } from './en.ts';
import type { ErrorReason, LimitReason, ResultType, WrongResult } from './values.ts';

const types: Record<ResultType, string> = {
  number: '0 以上で素数より小さい整数です。',
  byte: 'バイト（0 から 255 までの整数）です。',
  bytes: 'バイト（0 から 255 までの整数）の普通の配列です。',
  shares: 'シェアの配列です。各シェアは、バイト（0 から 255 までの整数）の普通の配列です。',
};

const errorReasons: Record<ErrorReason, string> = {
  'divisor-zero': '0 で割ることはできません。',
  'empty-secret': '分割する秘密がありません。',
  'threshold-below-2': 'しきい値が 2 未満だと、シェア 1 つで秘密がわかってしまいます。',
  'threshold-above-shares': 'シェアの数がしきい値より少ないので、誰も秘密を復元できません。',
  'too-many-shares': '0 以外のバイトは 255 個しかなく、シェアごとに別の x が必要です。',
  'one-share': 'シェアは 2 つ以上必要です。',
  'same-x': '同じ x のシェアが 2 つあります。同じシェアが重複しているか、別の秘密のシェアです。',
  'different-lengths': '同じ秘密のシェアは、すべて同じ長さです。',
  'x-only': 'これらのシェアには x だけがあり、秘密のバイトがありません。',
};

const limitReasons: Record<LimitReason, string> = {
  'most-shares': 'シェアを返します。シェアは x = 1 から 255 まで、255 個まで作れます。',
  'all-needed': 'シェアを返します。しきい値は、シェアの数と同じでもかまいません。',
};

const resultHints: Record<WrongResult['cause'], string> = {
  terms: '各項を表示してください。どの係数にも項があり、x の次数は合っていますか。合計の余りを取っていますか。',
  recover:
    'どの点にも項があり、ほかのすべての点の x を使っていますか。割り算では逆元を掛けていますか。合計の余りを取っていますか。',
  product:
    'ビットをずらす方法なら、XOR で足し、9 ビット目を 0x11b で消していますか。対数を使う方法なら、べき乗は 255 回で一周します。',
  quotient: '結果に `b` を掛けると `a` になるはずです。どちらの逆元を使っていますか。`a` が 0 ならどうなりますか。',
  'byte-terms': '各項を表示してください。べき乗は x⁰ = 1 から始まりますか。`multiply` で掛け、XOR で足していますか。',
  combine:
    '各バイトの補間に使う点を表示してください。すべてのシェアの点があり、x は最後のバイトですか。結果のバイトをすべて、そのまま返していますか。',
  lagrange:
    'どの点にも項があり、ほかの点ごとに因数がありますか。割り算をし、渡された x をそのまま使い、+ と − は XOR にしていますか。特別扱いする点や x は必要ありません。',
  inexact: '数が正確なのは 2⁵³ までで、ビット演算は 32 ビットです。掛け算のたびに余りを取っていますか。',
  'zero-factor': '0 はどの数のべき乗でもないので、対数がありません。先に処理すべき 2 つの場合は何ですか。',
  'other-field': 'この積は、QR コードが使う多項式 0x11d なら正しい値です。AES と Vault が使う多項式はどれですか。',
  'constant-last': '最初の係数が定数項です。[7, 3, 1] は 7 + 3x + x² を表します。',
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
      rule: 'Shamir 1979：k − 1 個の点では、どの秘密も同じ確率',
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
      rule: 'SLIP-0039：x = 255 での値が秘密で、x = 254 での値で確認する',
      hints: [
        'ここで使うのは、あなたの `interpolate` だけです。SLIP-39 のシェアの番号は 0 から始まります。あなたのシェアにはない x はどれですか。',
        '`interpolate` は x = 0 から 15 までの点を最大 16 個受け取り、x = 254 と 255 での値を返します。',
        '好きな多項式を 1 つ選び、0、1、2 での値を `evaluate` で求めてください。次に、255 での値を `interpolate` と `evaluate` で比べてください。',
      ],
    },
  },
  mistakes: {
    'argument-changed': ({ call }) => ({
      found: `${call} が引数を書き換えました。`,
      expected: '引数はそのままにします。呼び出した側がまだ使うからです。',
      hint: '引数を変えているのはどの行ですか。代入や、`sort`、`reverse`、`pop`、`splice` を探してください。',
    }),
    'wrong-type': ({ call, result, type }) => ({
      found: `${call} の戻り値は ${result} でした。`,
      expected: `戻り値は、${types[type]}`,
      hint: '途中の結果を表示してください。最初に負の数、大きすぎる数、小数、undefined になるのはどれですか。',
    }),
    'wrong-result': ({ call, result, expected, cause }) => ({
      found: `${call} の戻り値は ${result} でした。`,
      expected: `${expected} を返します。`,
      hint: resultHints[cause],
    }),
    'no-error': ({ call, result, reason }) => ({
      found: `${call} は例外を投げず、${result} を返しました。`,
      expected: `例外を投げます。${errorReasons[reason]}`,
      hint: 'この引数を拒否するはずの条件はどれですか。この場合に気づき、`throw` していますか。',
    }),
    'valid-refused': ({ call, error, reason }) => ({
      found: `${call} が例外「${error}」を投げました。`,
      expected: limitReasons[reason],
      hint: 'この引数を判定しているのは、どの条件ですか。課題の規則と比べてください。',
    }),
    'share-count': ({ call, count, expected }) => ({
      found: `${call} は ${count} 個のシェアを返しました。`,
      expected: `${expected} 個のシェアを返します。`,
      hint: 'ループはどの x を順に使い、それぞれのシェアに何を入れますか。',
    }),
    'share-length': ({ call, length, expected }) => ({
      found: `${call} が返したシェアの 1 つは ${length} バイトでした。`,
      expected: `${expected} バイトです。秘密の 1 バイトごとに 1 バイト、最後に x が続きます。`,
      hint: 'ループはどの x を順に使い、それぞれのシェアに何を入れますか。',
    }),
    'x-zero': ({ call }) => ({
      found: `${call} が x = 0 のシェアを返しました。`,
      expected: 'x は 1 から 255 までです。多項式の x = 0 での値は、秘密そのものだからです。',
    }),
    'x-twice': ({ call, x }) => ({
      found: `${call} が x = ${x} のシェアを 2 つ返しました。`,
      expected: 'シェアごとに別の x を使います。同じ x では、2 人が同じシェアを持つことになります。',
      hint: 'ループはどの x を順に使い、それぞれのシェアに何を入れますか。',
    }),
    'shares-do-not-fit': ({ call, used, result, expected, threshold }) => ({
      found: `${call} のシェアのうち x = ${used.join('、')} のものから復元すると、秘密は ${result} になります。`,
      expected: `${expected} になります。どの ${threshold} 個のシェアからでも、秘密を復元できるはずです。`,
      hint: '多項式の係数は `threshold` 個で、定数項は合っていますか。すべてのシェアについて、そのシェアの x で計算していますか。',
    }),
    'x-changed': ({ call, before, after }) => ({
      found: `${call} が受け取ったシェアの x は ${before}、返したシェアの x は ${after} でした。`,
      expected: 'x は変わりません。新しいシェアも、前と同じ人のものだからです。',
      hint: 'シェアの最後のバイトは x です。それを残していますか。',
    }),
    'not-repeatable': ({ name }) => ({
      found: `${name} に同じ引数を 2 回渡すと、違う結果が返りました。`,
      expected: '同じ結果を返します。乱数はすべて引数 `random` から取ります。',
      hint: '`Math.random` や、関数の外にあって値が変わる変数を探してください。',
    }),
    'random-unused': ({ name, position, threshold }) => ({
      found: `しきい値が ${threshold} のとき、${name} は random[${position}] を使っていません。`,
      expected: 'どの乱数も、多項式の係数として使います。',
      hint: '秘密の各バイトが `random` のどの位置を使うかを書き出してください。抜けや重複はありませんか。',
    }),
    'random-reused': ({ name, position, threshold, bytes }) => ({
      found: `しきい値が ${threshold} のとき、${name} は random[${position}] を秘密の ${bytes} バイトに使っています。`,
      expected: '多項式が互いに独立になるように、どの乱数も 1 回だけ使います。',
      hint: '秘密の各バイトが `random` のどの位置を使うかを書き出してください。抜けや重複はありませんか。',
    }),
    'random-not-uniform': ({ name, position, threshold, values }) => ({
      found: `しきい値が ${threshold} のとき、random[${position}] を 256 通りのすべての値に変えても、${name} のシェアの値は ${values} 通りにしかなりません。`,
      expected: 'シェアの値も 256 通りになります。どの係数も 0 から 255 までのどの値にもなるからです。',
      hint: '乱数のバイトが 0 でも、ほかと同じ値でも、そのまま使っていますか。',
    }),
    'x-reveals-secret': ({ name, one, other }) => ({
      found: `${name} が返すシェアの x は、ある秘密では ${one}、別の秘密では ${other} でした。`,
      expected: 'どの秘密でも同じ x にします。シェアの x は誰にでも見えるからです。',
      hint: 'シェアの x を決めるのはどの行ですか。そこでは秘密を使えません。',
    }),
    'secret-excluded': ({ name, x, y, secret }) => ({
      found: `しきい値が 2 で秘密が [${secret}] のとき、${name} がシェア [${y}, ${x}] を返すことはありません。そのため、このシェアを持つ人には、秘密が ${secret} ではないことがわかります。`,
      expected:
        'どの秘密でも、どのシェアになる可能性もあります。乱数の係数は 0 から 255 までのどの値にもなるからです。',
      hint: '乱数のバイトが 0 でも、ほかと同じ値でも、そのまま使っていますか。',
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
