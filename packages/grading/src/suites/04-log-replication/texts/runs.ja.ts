/** Mistakes of whole clusters, in Japanese. */

import { list } from '../../../texts/japanese.ts';
import type { MistakesTranslation } from '../../../texts/texts.ts';
import { standing } from '../../raft/texts/ja.ts';
import type { runs as en, NodeState } from './runs.en.ts';

export const runs: MistakesTranslation<typeof en> = {
  'no-leader': ({ ms, nodes }) => ({
    found: `${ms} ms 経っても、すべてのノードが従うリーダーがいません（${states(nodes)}）。`,
    expected: 'すべてのノードが 1 台のリーダーに従います。',
    rule: liveness,
    hint: '`--lineup` で別のファイルを選んでいなければ、選挙には模範解答を使っています。あなたのコードは、どこで `role`、`currentTerm`、タイマーを変えていますか。',
  }),
  'too-many-steps': ({ steps, ms }) => ({
    found: `クラスターは ${ms} ms の間に ${steps} 回も動作しました。`,
    expected: 'リーダーは、新しく送るものができるまで待ちます。',
    rule: liveness,
    hint: 'リーダーは、どの返信の後でまた送りますか。',
  }),
  'not-committed-everywhere': ({ heartbeats, nodes, applied }) => ({
    found: `ハートビート ${heartbeats} 回の間ネットワークは正常で、クライアントのコマンドも届きました。しかし、ログ全体を適用したのは${applied.length === 0 ? ' 0 台' : ` ${list(applied)} だけ`}です（${states(nodes)}）。`,
    expected: '安定したリーダーのログ全体を、すべてのノードがコミットして適用します。',
    rule: liveness,
    hint: 'リーダーの `nextIndex`、`matchIndex`、`commitIndex` のうち、増えなくなるのはどれですか。',
  }),
  'too-many-entries': ({ size, entries, most }) => ({
    found: `${size} ノードのリーダーは、${most === 0 ? 'すべてのフォロワーにログ全体が届いた後で' : '重複を含めて'} ${entries} 個のエントリを送りました。`,
    expected: `${most === 0 ? 'ハートビートだけを送ります' : `多くても ${most} 個です`}。フォロワーが成功を返したエントリを、もう一度送る必要はありません。`,
  }),
  'too-many-messages': ({ size, messages, most }) => ({
    found: `${size} ノードのリーダーは、AppendEntries を ${messages} 通送りました。`,
    expected: `多くても ${most} 通です。送る必要があるのは、ハートビートのときと、フォロワーに足りないものがあるときだけです。`,
    hint: 'リーダーは、どの返信の後でまた送りますか。',
  }),
  'whole-log-saved': ({ node, saved }) => ({
    found: `${node} は新しいエントリを 1 つ受け取り、${saved} 個のエントリを保存しました。`,
    expected: '新しいエントリだけを保存します。そうしないと、ログが長くなるにつれて保存が遅くなります。',
  }),
  'slow-backtracking': ({ behind, requests, index, most }) => ({
    found: `n2 は ${behind} エントリ遅れています。リーダーの n1 は AppendEntries を ${requests} 通送り、インデックス ${index} まで戻りました。`,
    expected: `n2 は \`prevLogIndex\` が 10 より大きいメッセージを拒否するので、n1 は ${most} 通以内に 10 以下まで戻ります。`,
    hint: '拒否のたびに `nextIndex` はどれだけ戻り、何がそれを制限していますか。大きく戻る方法は §5.3 の最後にあります。',
  }),
  'entries-missing': ({ agreed, received, all }) => ({
    found: `リーダーの n1 は、インデックス ${agreed} まで n2 とログが一致することを確かめました。1 分後、n2 にあるのは ${all} エントリのうち ${received} 個です。`,
    expected: 'リーダーは足りないエントリを送り続けるので、n2 にすべてのエントリがあります。',
  }),
};

const states = (nodes: readonly NodeState[]): string =>
  nodes
    .map((each) => `${each.node} は${standing(each)}で ${each.last} エントリ中 ${each.commit} 個をコミット済み`)
    .join('、');

const liveness = 'Raft §5.3：リーダーはログをすべてのノードに複製する';
