/** The texts of the editor in Japanese. */
import type { TranslatedWords } from '../en.ts';

export const editor: TranslatedWords<'editor'> = {
  file: 'ファイル',
  newFile: '新規ファイル',
  askName: '補助ファイルの名前（例：votes.ts）：',
  badName: (name) => `${name} は作成できません。英数字、-、_ を使い、名前の最後を .ts にしてください。`,
  menu: 'ファイル操作',
  versions: '以前のバージョン',
  version: 'バージョン',
  stub: '最初のファイル（一からやり直す）',
  noVersions: 'このファイルには、まだ以前のバージョンがありません。',
  changedLine: (line, text) => `${line} 行目：${text}`,
  removedAt: (line) => `${line} 行目で削除`,
  restore: 'このバージョンに戻す',
  markedPart: '色の付いた部分が現在の内容と異なります。',
  currentIsKept: '現在の内容も以前のバージョンとして残るので、あとで戻せます。',
  loading: 'エディターを読み込んでいます…',
  notLoaded: 'エディターを読み込めませんでした。接続を確認して、ページを再読み込みしてください。',
  saved: '保存済み。',
  notSaved: '● 未保存。',
  keys: 'Ctrl+S か ⌘S で保存と採点、Ctrl+Enter でメインのボタンへ、Esc の次に Tab でエディターの外へ。',
  saveAndGrade: '保存して採点',
  discard: '未保存の変更を破棄',
  conflict: (name) =>
    `${name} はこのタブの外で変更されました。選ばなかった内容は「ファイル操作 → 以前のバージョン」に残ります。`,
  saveMine: 'この内容を保存',
  loadChanged: '変更されたファイルを読み込む',
  reasons: { unsaved: '未保存', replaced: '競合で置き換えられた内容' },
  hasDraft: 'クラスターは保存済みのファイルを実行します。次のファイルに未保存の変更があります：',
  cannotSave: (name, why) => `${name} は保存されていません。${why}`,
  download: '内容をダウンロード',
  missing: (name) =>
    `${name} がありません。「ファイル操作 → 以前のバージョン」で以前の内容か最初のファイルに戻して、保存してください。`,
  locked: 'それまで、エディターには入力できません。',
  calls: {
    ofReport: (call, hasOthers) =>
      `${call}で実行された行です。${hasOthers ? '点線の行は、ほかの呼び出しでのみ実行されました。' : ''}`,
    show: 'すべての値を表示',
    loading: '失敗を再現して、値を記録しています…',
    changed: 'この採点の後で、コードが変更されています。',
    gradeAndShow: '採点してすべての値を表示',
    call: 'コードの呼び出し',
    previous: '前の呼び出し',
    next: '次の呼び出し',
    numbered: (number, count, name) => `呼び出し ${number}/${count}：${name}`,
    event: (number, text) => `イベント ${number}：${text}`,
    ofEvent: (names) =>
      names.length > 0
        ? `${names.length} 回の呼び出し：${names.join('、')}`
        : 'このイベントでは、コードは実行されていません',
    more: (count) => `残り ${count} 件`,
  },
  errors: {
    path: '書き込めるのはステージのフォルダー内のソースファイルだけで、シンボリックリンクはたどりません。',
    'too-large': '上限は 1 ファイル 1 MB です。',
    encoding: '文字コードが UTF-8 でも UTF-16 でもありません。別のエディターで UTF-8 として保存してください。',
    'read-only':
      'ファイル、そのフォルダー、または .weekend が読み取り専用です。書き込みを許可して、もう一度保存してください。',
    'disk-full': 'ディスクがいっぱいです。このタブを開いたまま空き容量を増やして、もう一度保存してください。',
    failed: '書き込みに失敗しました。原因はターミナルに表示されています。',
    forbidden: 'ターミナルのリンクを新しいタブで開いてから、ここでもう一度保存してください。',
    offline: '最新の変更はこのタブにしかありません。閉じる前に内容をダウンロードしてください。',
    overdue: 'ワークベンチからまだ応答がありません。ターミナルを確認するか、内容をダウンロードしてください。',
  },
};
