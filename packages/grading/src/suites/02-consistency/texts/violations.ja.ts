/** What is wrong with a history, in Japanese. */
import type { MistakeText } from '../../../texts/texts.ts';
import type { Violation } from './violations.en.ts';

const effectWithCause = '結果を見たクライアントには、その原因も見えます。';

export const violations: Record<Violation, MistakeText> = {
  linearizability: {
    found: '時刻の前後を守り、次の操作の結果を説明できる順序がありません',
    expected: 'それぞれの操作が、呼び出しから応答までの間に効果を持つような、1 つの順序があります。',
  },
  'sequential consistency': {
    found: '各クライアントの順番を保ち、次の操作の結果を説明できる順序がありません',
    expected: '各クライアントの操作の順番を保つ、全クライアントに共通の順序が 1 つあります。',
    hint: 'レプリカが値を変えてよいのは、次の番号の書き込みを適用するときだけです。それより前に値を変えるハンドラーはありませんか。',
  },
  convergence: {
    found: '書き込みはもうありませんが、次の読み取りが、違う値か、どのクライアントも書き込んでいない値を返しました',
    expected: 'すべてのレプリカが、クライアントの書き込んだ同じ値を返します。',
  },
  CyclicCO: {
    found: '次の操作は、輪になって互いに依存しています',
    expected: '読み取りが返すのは、それより前に書き込まれた値だけです。',
    rule: '因果一貫性',
  },
  ThinAirRead: {
    found: '次の読み取りが、どのクライアントも書き込んでいない値を返しました',
    expected: 'クライアントが書き込んだ値を返します。',
    rule: '因果一貫性',
  },
  WriteCOInitRead: {
    found: 'クライアントはこのキーへの書き込み、またはその結果を見ていましたが、最後の読み取りには値がありませんでした',
    expected: effectWithCause,
    rule: '因果一貫性',
  },
  WriteCORead: {
    found: 'クライアントは新しい値、またはその結果を見ていましたが、最後の読み取りは古い値を返しました',
    expected: effectWithCause,
    rule: '因果一貫性',
  },
  'read your writes': {
    found: 'クライアントが、自分の前の書き込みを読めませんでした',
    expected: '別のレプリカでも、クライアントには自分の書き込みか、それを上書きした書き込みが見えます。',
    rule: 'Read your writes（自分の書き込みの読み取り）',
  },
  'monotonic reads': {
    found: 'クライアントが同じキーをもう一度読むと、前より古いデータが返りました',
    expected: '別のレプリカでも、後の読み取りが古い値を返すことはありません。',
    rule: 'Monotonic reads（単調な読み取り）',
  },
  'monotonic writes': {
    found: 'クライアントに、ある書き込みが見え、同じ書き手のそれより前の書き込みが見えませんでした',
    expected: '1 つのクライアントの書き込みは、その順番どおりに見えます。',
    rule: 'Monotonic writes（単調な書き込み）',
  },
  'writes follow reads': {
    found: 'クライアントに、ある書き込みが見え、その書き手が先に読んでいた書き込みが見えませんでした',
    expected: '書き込みが見えるクライアントには、その書き手が読んでいたものも見えます。',
    rule: 'Writes follow reads（読み取りの後の書き込み）',
  },
};
