/** The mistakes of stage 11, in Japanese. */
import type { MistakesTranslation } from '../../../texts/texts.ts';
import type { ErrorReason, mistakes as en } from './mistakes.en.ts';
import type { Calculation, Call, Cause, Name, WrongResult } from './values.ts';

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
  evaluateModulo: '各項の値はいくつですか。すべての係数を、正しい x の次数で使っていますか。',
  recoverModulo: 'どの点にも項があり、その点の x を使っていますか。割り算では逆元を掛けていますか。',
  multiply:
    '`b` の 8 ビットのそれぞれで、値はどうなっていますか。XOR で足し、ビットが 0 のときも `double` を呼んでいますか。',
  divide: '結果に `b` を掛けると、`a` にならなければなりません。0 から 255 のすべてのバイトを試していますか。',
  evaluate: 'x⁰ = 1 から順に、各項の値はいくつですか。x のべき乗も含めて `multiply` で掛け、XOR で足していますか。',
  combine:
    '結果は、シェアより 1 バイト短いですか。位置ごとに、どのシェアからも、最後のバイトを x とする点を作っていますか。x = 0 で補間していますか。',
  interpolate:
    'どの点にも項があり、その点の `y` と、ほかの点ごとに 1 つの分数が入っていますか。特別扱いをせずに、渡された x を使っていますか。`multiply`、`divide`、XOR だけで計算していますか。',
  inexact: '整数が正確なのは 2⁵³ までで、ビット演算は 32 ビットです。掛け算のたびに余りを取っていますか。',
  'out-of-range':
    'どの分岐も `return` で終わっていますか。途中の結果のうち、最初に負の数、大きすぎる数、小数、undefined になるのはどれですか。',
  'zero-factor': 'どちらかが 0 のとき、コードはどうなりますか。',
  'other-field': 'この積は、多項式 0x11d なら正しい値です。課題が使う多項式はどれですか。',
  'constant-last': '最初の係数には x を掛けません。係数をどの順番で読んでいますか。',
};

export const mistakes: MistakesTranslation<typeof en> = {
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
    hint: 'どの x を使い、それぞれのシェアに何を入れますか。',
  }),
  'wrong-x': (v) => ({
    found: `${got(v)}コードは x = ${v.x} のシェアを${v.x === 0 ? '' : ' 2 つ'}返しました。`,
    expected: `シェアごとに、1 から 255 までの別の x を使います。${v.x === 0 ? 'x = 0 のシェアは秘密そのものです' : '同じ x のシェアは 1 つ分にしかなりません'}。`,
    hint: 'シェアの x は最後のバイトです。それを決めるのはどの行ですか。',
  }),
  'shares-do-not-fit': (v) => ({
    found: `${got(v)}返されたシェアのうち x = ${v.used} のものから復元すると、秘密は ${v.result} になりました。`,
    expected: `元の秘密 ${v.expected} になります。どの ${v.threshold} 個のシェアからでも復元できる必要があります。`,
    hint: '多項式の係数は `threshold` 個で、最初の係数は合っていますか。各シェアの x で計算し、その x を最後に置いていますか。',
  }),
  'x-changed': ({ before, after }) => ({
    found: `\`refresh\` が受け取ったシェアの x は ${before}、返したシェアの x は ${after} でした。`,
    expected: '新しいシェアの x は、元のシェアと同じです。シェアは自分の x でだけ有効だからです。',
    hint: 'シェアの最後のバイトは x です。それを残していますか。',
  }),
  'not-repeatable': ({ name }) => ({
    found: `${name} に同じ引数を 2 回渡すと、違う結果が返りました。`,
    expected: '同じ結果を返します。乱数はすべて引数 `random` から取ります。',
    hint: '`Math.random` や、関数の外にあって値が変わる変数を探してください。',
  }),
  'wrong-random-use': ({ name, position, threshold, length, bytes }) => ({
    found: `テストは、${length} バイトの秘密と \`threshold\` = ${threshold} で \`${name}\` を 2 回呼びました。2 回目は \`random[${position}]\` だけを変えました。シェアは${bytes === 0 ? '変わりませんでした' : `、秘密の ${bytes} バイト分が変わりました`}。`,
    expected: `シェアは、秘密の 1 バイト分だけ変わります。どの乱数も、係数として 1 回だけ使うからです。${bytes > 1 ? '2 つのバイトの係数が同じだと、1 つのシェアからその XOR がわかります。「test」なら、シェアの 1 バイト目と 4 バイト目が等しくなります。' : ''}`,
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
    found: `しきい値は ${threshold} ですが、\`${name}\` が返したシェアのうち ${used} 個だけで、秘密を復元できました。`,
    expected: `${threshold} 個より少ないシェアでは、秘密の長さしかわかりません。`,
  }),
};
