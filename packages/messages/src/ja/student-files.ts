/** The texts of `diff`, `reset`, `undo` and `catch-up`, in Japanese. */

export const studentFilesWords = {
  'diff-stub': '最初の日のスタブ',
  'diff-pass': '{possible} 点中 {earned} 点を取ったときのファイル（{at}）',
  'diff-same': '{file} は「{other}」と同じです。',
  'opt-diff-patch': 'ターミナルでもパッチを出力する。模範解答との比較では、全ステップが表示される',
  'comparison-step': 'ステップ {step} までの模範解答と比べます。別の設計も正解です。',
  'comparison-reference': '完成版の模範解答と比べます。別の設計も正解です。',
  'comparison-same': '同じコード：{names}',
  'comparison-yours': '{name} · あなたのコード',
  'comparison-only-yours': '{name} · あなたのコードだけにあります',
  'comparison-solution': '{name} · 模範解答',
  'comparison-only-solution': '{name} · 模範解答だけにあります',
  'comparison-your-column': 'あなたのコード',
  'comparison-solution-column': '模範解答',
  'comparison-by-line':
    'ファイルを関数に分けられません。構文エラーがあるかもしれません。完成版の模範解答と異なる行を示します：',
  'no-file': '{attempt}できません：{file} がありません。ステージのファイルが必要です。',
  'no-pass':
    '{stage} の差分を出せません：点を取ったバージョンがまだありません。"grade" か "watch" でマイルストーンに合格したバージョンが必要です。',
  'no-reference':
    '{attempt}できません：この配布物では {file} がまだ開かれていません。メンターの鍵を使って {command} で開けます。',
  'no-side': '"{word}" との差分は出せません{meant}。次のどれかを指定してください：{sides}',
  'not-done': '{attempt}できません：{why}。何も変更していません。',
  'reset-done': '{file} をスタブに戻しました。元の内容は残してあります：',
  'reset-nothing': '{file} はすでにスタブのままです。何も変更していません。',
  'undo-done': '取り消しました：{did}（{at}）',
  'undo-kept': 'その後 {file} は変更されていました。その内容は {as} に残してあります。',
  'undo-next': 'もう一度実行すると取り消されるもの：{did}（{at}）',
  'undo-nothing': '取り消すものはありません。',
  'lineup-sentence': '使用するコード：{sources}。',
  'lineup-source': '{source}（{stages}）',
  'lineup-yours': 'あなたのファイル',
  'lineup-unfinished': '未完成：{numbers}',
  'lineup-skipped': 'スキップ：{numbers}',
  'lineup-chosen': '指定：{numbers}',
  'lineup-comma': '、',
  'lineup-semicolon': '／',
  'skip-ended': 'ステージ {number} のスキップを解除しました。これからは、あなたのファイルを使います。',
  'skip-stays':
    '{numbers} はスキップ中です。あなたのコードは合格していますが、代わりに模範解答を使います。自分のコードに戻すには、`{command}` を実行してください。',
  'lineup-now': 'これからのクラスターのラインナップ：',
  'whose-mine': 'あなたのコード',
  'whose-reference': '模範解答',
  'catch-up-untouched':
    'あなたのファイルは変わっていません。採点も今までどおりです。スキップしたステージを編集してメインパスに合格すると、再びあなたのファイルを使います。このコマンドを取り消すには：',
} as const;
