/** Why a replica must give a certain reply, in Japanese. Each text is a sentence without its full stop. */
import { fillTemplate } from '@weekend/protocol/placeholders';
import type { Reason } from './reasons.en.ts';

const reasons: Record<Reason, string> = {
  // The state of the replica
  'all-arrived': 'すべてのメッセージが届いているので、待つものはありません',
  'update-arrived': '{expected} の書き込みは、{node} に届いているはずです',
  'written-here': 'クライアントが {node} に {expected} を書き込みました',
  'written-last': '{key} の最後の書き込みは {expected} です。テストはすべてのメッセージを届けました',
  'never-written': 'このキーに書き込んだクライアントはいません',
  deleted: 'クライアントが null を書き込んで {key} を削除しました',
  'empty-string': 'クライアントが空文字列を書き込みました。空文字列も普通の値です',
  'separate-keys': '{key} に書き込んだクライアントはいません。別のキーへの書き込みで {key} は変わりません',
  'not-received': '{key} の書き込みについてのメッセージは、{node} に届いていません',
  'old-copy': '最後の書き込みは {expected} です。古い書き込みのメッセージが 2 回届きましたが、数えるのは 1 回だけです',
  'counts-once': '最後の書き込みは {expected} です。2 回届いたメッセージが、この書き込みを妨げてはいけません',

  // Replies without waiting
  'accepts-writes': 'レプリカは、ほかのレプリカを待たずに書き込みを受け付けます',
  'reads-own-copy': 'レプリカは、ほかのレプリカを待たずに自分のコピーを読みます',

  // Gossip
  'older-version': '最後の書き込みは {expected} です。遅れて届いた古いバージョンで置き換えてはいけません',
  'deletion-newer': '{key} の最新の書き込みは null（削除）です。削除は、どのレプリカでも古い値に勝ちます',
  'passed-on':
    '{node} と直接つながっていないレプリカに、{expected} が書き込まれました。間にあるレプリカが、この書き込みを伝えます',
  'gossip-repeats':
    'ゴシップは書き込みを繰り返し送ります。テストは最初の 500 ms のメッセージを捨て、その後はすべて届けました',
  'writer-knew-a':
    '最後の書き込みは {expected} です。新しい書き込みには、保存されているバージョンより大きい `time` が必要です',
  'higher-time': '{expected} のバージョンのほうが `time` が大きいです',
  'newest-write': '{key} の最新の書き込みは {expected} です',

  // Causality and sessions
  'cause-missing': '{found} の書き込みは、前の書き込みに依存しています。その書き込みは、まだ {node} に届いていません',
  'cause-arrived': '{expected} の書き込みと、それが依存する書き込みは、すべて {node} に届いているはずです',
  independent: '{expected} の書き込みは、ほかの書き込みに依存していません',
  'client-saw-more': '{client} が見た書き込みの中に、まだ {node} に届いていないものがあります',
  'client-saw-no-more': '{client} が見た書き込みは、すべて {node} に届いています',
  'served-once': '最後の書き込みは {expected} です。{node} で待っていた Put を実行するのは 1 回だけです',

  // Numbered writes
  'not-applied-here': '{node} は、この書き込みをまだ適用していません',
  'new-write': 'この Put は新しい書き込みです。`client` と `id` が両方とも同じ書き込みは、これまでにありません',
  'applied-here': 'n1 は書き込みを適用済みで、n2 を待ちません',
  disconnected: 'n2 にはメッセージが届かないので、古い値のままです',
  'highest-number': '番号が最も大きい書き込みは {expected} です。40 個の書き込みは、逆の順番で {node} に届きました',

  // Primary and backup
  'serves-clients': '{node} は最新のビューのプライマリです',
  'no-backup': '{node} にはバックアップがないので、確認を待ちません',
  'backup-behind': 'バックアップの n2 には、この書き込みか、それより前の書き込みがまだありません',
  confirmed: '{expected} の書き込みは完了しています',
  refused: '拒否された書き込みは効果を持ちません',
  'older-view': '{node} はビュー 2 にいるので、ビュー 1 のメッセージは無視します',
  reordered: 'すべての書き込みが、逆の順番でバックアップの n2 に届いています',
  'confirmations-arrived': 'バックアップの n2 からの確認は、すべて届いています',
  'backup-order':
    '最後の書き込みは {expected} です。{node} の値が違うと、バックアップが引き継いだときに {key} の値が変わります',
  'confirmed-before-view': '{expected} の書き込みは、前のプライマリ n1 が停止する前に完了していました',

  // Histories
  'some-order': '時刻の前後を守る正しい順序があります',
  'no-order': '時刻の前後を守り、すべての結果を説明できる順序がありません',
  'nothing-happened': '空の履歴は必ず成り立ちます',
  'null-at-first': 'レジスターの初期値は `null` です',
  'value-never-written': 'どの操作も書き込んでいない値を、読み取りが返しています',
  'value-written': '読み取りは、最後に書き込まれた値を返しています',
  'write-had-ended':
    '最後の書き込みは、読み取りが始まる前に終わっていました。読み取りは、その値を返さなければなりません',
  'no-way-back': '後の読み取りが、古い値に戻ることはありません',
  'overlap-in-any-order':
    '時間が重なる操作は、どの順番でも効果を持ちえます。そのうちの 1 つの順番で、すべての読み取りを説明できます',
  'equal-times-overlap':
    '一方が終わる時刻に、もう一方が始まります。2 つは重なっているので、どちらの順番でも効果を持ちえます',
  'read-had-ended': '書き込みが始まる前に、読み取りが終わっていました',
  'effect-can-be-late': 'タイムアウトした書き込みは、最後の読み取りの直前など、後のどの時点でも効果を持ちえます',
  'effect-can-be-missing': 'タイムアウトした書き込みは、効果を持たないままのことがあります',
  'effect-only-once':
    '書き込みが効果を持つのは 1 回だけです。"a" が読まれた後で値を変えたり "a" に戻したりするには、新しい書き込みが必要です',
  'result-unknown': '結果のない読み取りは、判定に影響しません',
  'cas-can-have-set': 'タイムアウトした `cas` も、値を書き込んだかもしれません',
  'cas-cannot-have-set': 'レジスターが "b" だったことはないので、`cas` は何も書き込んでいません',
  'failed-has-no-effect': '失敗した操作は何も変えません。その値が読み取られることはありません',
  'cas-sets': 'レジスターは期待どおりの値だったので、`cas` は新しい値を書き込みます',
  'cas-does-not-set': 'レジスターは別の値だったので、`cas` は何も書き込みません',
  'only-one-finds-null': '`null` を見つけられるのは、2 つのうち 1 つだけです',
  'one-after-another': '順番に効果を持つことができます',
  'order-exists':
    '"b" の書き込み、"b" の読み取り、"a" の書き込み、"a" の読み取りという順番なら、すべての結果を説明できます',
  'order-of-reads': '書き込みは、読み取りの順番どおりに効果を持つことができます',
  'different-types': '1 と "1" の書き込みは重なっているので、どちらが最後でもかまいません',
  'written-again': '"a" はもう一度書き込まれました',
};

export const because = (reason: Reason, values = {}): string => fillTemplate(reasons[reason], values);
