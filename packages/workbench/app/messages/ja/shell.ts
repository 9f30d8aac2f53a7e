/** The texts around every page, and texts that several pages share, in Japanese. */
import type { TranslatedWords } from '../en.ts';

export const shell: TranslatedWords<'shell'> = {
  skip: '本文へ移動',
  pages: 'ページ',
  titles: {
    home: 'ステージ',
    puzzle: 'Raft を壊す',
    finish: '自分のクラスター',
    playground: 'プレイグラウンド',
    grade: 'ステージ',
    cluster: 'クラスター',
    book: '本',
  },
  useLight: 'ライトテーマに切り替え',
  useDark: 'ダークテーマに切り替え',
  light: 'ライトテーマ',
  dark: 'ダークテーマ',
  opening: (page) => `「${page}」を開いています…`,
  notLoaded: (page) =>
    `「${page}」を開けません：ファイルを読み込めませんでした。接続を確認して、ページを再読み込みしてください。`,
  gone: 'ワークベンチが応答しません。ターミナルでもう一度起動して、新しいリンクを開いてください。',
  openTheLink: 'このタブからはワークベンチを使えません。ターミナルのリンクを開いてください。',
  notRead: (path, status) => `${path} を読み込めません：ワークベンチの応答は ${status} でした`,
  deletedSolutions: (paths) =>
    `模範解答がないため、それを使う部分は動きません。コースのフォルダーで \`git restore ${paths}\` を実行するか、コースの新しいフォルダーからコピーしてください。その後、このページを再読み込みしてください。`,
  leaveIt: 'やめる',
  mine: '自分のコード',
  reference: '模範解答',
  ended: (text) => (/[.!?…。]$/.test(text) ? text : `${text}。`),
};
