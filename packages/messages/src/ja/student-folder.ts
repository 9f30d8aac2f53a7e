/** The texts of `unlock` and `update`. */

export const studentFolderWords = {
  'opt-unlock-yes': '確認せずに開きます',
  'unlock-question': '{stage} は自分で解くほうがよく身につきます。模範解答を開きますか。',
  'unlock-not-confirmed': '{stage} の模範解答は開きませんでした。開くには `{command} --yes` を実行してください。',
  'unlock-needs-key':
    '{stage} の模範解答を開けません：このキットでは暗号化されています。メンターから鍵をもらい、`{command} KEY` を実行してください。',
  'unlock-in-template':
    '{stage} の模範解答を開けません：テンプレートや Git のクローンには、読める模範解答がありません。メンターに相談してください。独習の場合は、最初に作ったフォルダーで `{command}` を実行してください。',
  'help-update': 'このフォルダーを新しいリリースに更新します。自分のファイルと進み具合は変わりません',
  'arg-package': 'create-raft-weekend のファイル、URL、または npm での名前（省略時：npm の最新リリース）',
  'update-in-repository':
    '更新できません：ここは学生用フォルダーではなくリポジトリです。`git pull` のあとに `npm start` を実行してください。',
  'update-in-kit':
    'キットは更新できません。メンターから新しいキットをもらい、exercises の自分のファイルと .weekend フォルダーをコピーしてください。',
  'update-no-package':
    '更新できません："{source}" から create-raft-weekend のリリースを取得できませんでした。何も変更していません。名前とネットワークを確認するか、メンターから .tgz ファイルをもらってください。',
} as const;
