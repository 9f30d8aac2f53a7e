/** Texts of the first page in Japanese. */
import type { TranslatedWords } from '../en.ts';

export const home: TranslatedWords<'home'> = {
  film: 'リーダーがクラッシュしても、データは残る',
  survived: 'リーダーはクラッシュしましたが、`x=A` は失われていません。',
  title: '分散データベースを壊してみる。\n次は、壊れないものを作る。',
  whatThisIs:
    'Raft Weekend は、複数のサーバーのうち 1 台がクラッシュしてもデータを守るアルゴリズム Raft を、自分の手で実装する講座です。',
  firstPuzzle: '最初のパズルで遊ぶ',
  startCoding: 'コードから始める',
  resume: (stage) => `続きから：${stage}`,
  repair: (stage) => `エラーを直す：${stage}`,
  ending: (stage) => `${stage} のファイルを動かす`,
  skip: {
    ending: 'ファイルを動かさずに先へ進む',
    cluster: 'クラスターを動かさずに先へ進む',
    vault: 'Vault を動かさずに先へ進む',
    store: '代わりに模範解答のストアで Vault を動かす',
  },
  wayOn: 'コースの続き：',
  mainPath: '1 回目の週末',
  story: '2 回目の週末：ゴシップから Vault まで',
  vault: '自分のコードで本物の Vault を動かす',
  vaultStore: 'Vault に必要なフラグと一覧をストアに追加する',
  sideTrips: '寄り道（順番は自由）',
  deadline: (time) => `締め切り：${time}`,
  extras: '任意のステージ（成績には含めません）',
  extra: (title) => `${title}（任意）`,
  legend: '丸はマイルストーン（コードのテスト）です。合格すると緑になります。',
  skipped: 'スキップ',
  done: '完了',
  ungraded: '再採点が必要',
  unconfirmed: '未接続',
  untestable: '今はテストできません',
  progress: (passed, all) => `${all} ステップ中 ${passed} ステップに合格`,
};
