/** The texts about the problems of a running cluster, lost disks and backups, in Japanese. */

export const recoveryWords = {
  'table-lost-disk': 'データ消失',
  'diagnosis-lost-disk':
    '{node} はデータを失っています。フォルダーが空になったか、古いコピーです。"{cluster} replace {node}" を実行してください。',
  'diagnosis-crashed': '{node} はエラーで停止しました：{reason}',
  'diagnosis-no-answer': '{node} は動いていますが、応答しません。"{cluster} logs {node}" を確認してください。',
  'diagnosis-stalled-disk': '{node} の処理が止まっています：ディスクへの書き込みが {seconds} 秒間終わっていません。',
  'diagnosis-no-majority':
    'コミットが進みません：投票者 {count} ノードのうち正常なのは {working} ノードで、{needed} ノード必要です。正常でないノード：{nodes}',
  'diagnosis-no-leader': 'コミットが進みません：リーダーがいません。"{cluster} logs" を確認してください。',
  'diagnosis-no-commits':
    'コミットが進みません：リーダー {node} には {last} までのエントリーがありますが、コミットインデックスは {index} のままです。',
  'diagnosis-disconnected': '{node} の処理が止まっています：リーダー {leader} と接続できていません。',
  'diagnosis-invalid-messages':
    '{node} がメッセージを不正なものとして拒否しています。"{cluster} logs {node}" を確認してください。',
  'diagnosis-needs-snapshot':
    '{node} は遅れていて、{leader} のスナップショットを待っています。終わらない場合は "{cluster} logs {leader}" を確認してください。',
  'diagnosis-behind':
    '{node} は接続されていますが、エントリー {index} で止まっています。{leader} はエントリー {last} までコミットしています。フォルダーが古いコピーなら "{cluster} replace {node}" を実行してください。そうでなければ、ログ複製を確認してください。',
  'cluster-change-refused': '{attempt}できません。リーダーの応答："{reason}"',
  'cluster-change-stuck':
    '{attempt}できません：{node} が停止したか、データを使えません。"{cluster} logs {node}" を確認してから、"{cluster} replace {node}" を実行してください。',
  'cluster-change-no-leader':
    '{attempt}できません：リーダーがいません。過半数のノードを起動するか、封印を解いてください。データを失った場合は "{cluster} backup FILE --from-folder NODE" を使ってください。何も変更していません。',
  'cluster-joins-sealed':
    '{node} は空の状態で起動し、封印されています。"{cluster} unseal {node}" を実行すると、すべてのデータを受け取って投票に加わります。',
  'cluster-volume': 'Docker ボリューム {volume}',
  'help-cluster-backup': 'すべてのキーと値をファイルに保存します',
  'arg-backup-file': '書き込むファイル',
  'opt-from-folder': '停止中のこのノードのデータフォルダーから読みます。過半数のノードを失ったときに使います',
  'opt-restore': 'このバックアップのキーと値で起動します',
  'do-backup': 'バックアップを保存',
  'backup-saved':
    '{file} を保存しました（キー：{count} 個、ログのインデックス：{index}）。このファイルから新しいクラスターを起動するコマンド：{cluster} up 3 --restore {file}',
  'backup-from-folder':
    'このバックアップには {node} のログ全体が入っています。確定済みでも {node} が受け取っていない書き込みは含まれません。未確定の書き込みが含まれることもあります。',
  'backup-interrupted': '中断しました。バックアップは保存していません。',
  'backup-failed': '{attempt}できません：{reason}',
  'backup-no-leader':
    '{attempt}できません：過半数と通信できるリーダーが応答しません。ほかのノードを起動するか、封印を解いてください。データを失った場合は、残っているノードを停止して --from-folder NODE を付けてください。',
  'backup-old-leader':
    '{attempt}できません：{node} は以前のリリースで動いています。ノードを 1 つずつ再起動するか、--from-folder を使ってください。',
  'backup-node-runs': '{attempt}できません：{node} がまだ動いています。"{cluster} kill {node}" で停止してください。',
  'backup-no-data': '{attempt}できません：{node} にはデータがありません。別のノードを選んでください。',
  'backup-needs-stages':
    '{attempt}できません：キーバリューストアとスナップショットが必要です。`--lineup log-replication=reference,kv-store=reference` を付けてクラスターを起動してください。',
  'backup-file-exists':
    '{attempt}できません：{file} はすでにあり、バックアップではありません。別の名前を選んでください。',
  'backup-file-unusable': '{attempt}できません：{file} を使えません（{reason}）。',
  'backup-file-foreign':
    '{attempt}できません：{file} はバックアップではありません。"cluster backup" で保存したファイルを使ってください。',
  'backup-file-newer':
    '{attempt}できません：{file} のバージョンは {found} ですが、このリリースが読めるのはバージョン {version} です。保存したときのリリースを使ってください。',
  'backup-file-damaged':
    '{attempt}できません：{file} が壊れているか、途中で切れています。別のバックアップを使ってください。',
  'backup-restored':
    'バックアップを復元しました（キー：{count} 個）。セッションはすべて終了しています。クライアントはウォッチをやり直してください。',
} as const;
