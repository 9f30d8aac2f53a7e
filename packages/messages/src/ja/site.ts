/** The texts of `weekend site` in Japanese. */
export const siteWords = {
  'help-site': 'エディターと採点機能を含む静的サイトとしてコースを書き出します',
  'arg-site-folder': '新しいフォルダー、空のフォルダー、または以前のサイトのフォルダー',
  'site-written':
    'サイトを {folder} に書き出しました。ウェブサーバーにコピーしてください。ファイルを直接開いても動きません。',
  'site-not-written': 'サイトを {folder} に書き出せません：{why}。',
  'site-not-empty': 'フォルダーにほかのファイルがあります。新しいフォルダーか空のフォルダーを指定してください',
  'site-unlisted-data':
    '{data} は以前のサイトのものですが、service-worker.js にそのファイルの一覧がありません。{data} を削除するか、新しいフォルダーを指定してください',
  'site-needs-repository':
    'スターターやキットからはサイトを書き出せません。Raft Weekend のリポジトリで実行してください。',
  'stubs-outdated':
    'コースを配布できません：スタブの検査に失敗しました。`npm run stubs` を実行してから、このコマンドをもう一度実行してください。\n{details}',
} as const;
