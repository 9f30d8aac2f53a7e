/** Texts of the book page in Japanese. */
import type { TranslatedWords } from '../en.ts';

export const book: TranslatedWords<'book'> = {
  chapters: '目次',
  opening: '本を開いています…',
  mentorPage: (file) =>
    `メンター向けガイドは、この本には含まれません。このページはコースのリポジトリにあります：${file}`,
  search: '本の中を検索',
  nothing: '見つかりませんでした。',
  found: (count) => `${count} 件`,
  turn: '前後の章',
  run: '実行',
  runAgain: 'もう一度実行',
  notEnded: (seconds) => `コードが ${seconds} 秒以内に終わらなかったので、停止しました。`,
  stopped: '停止しました。',
  hasRun: '実行が終わりました。',
  notLoaded: 'コード例を読み込めませんでした。',
  failed: 'コードが失敗しました。',
  printed: '出力',
};
