/** The mistakes that stages 03 to 05 share, in Japanese. */

import type { EventsTranslation } from '../../../texts/events.ts';
import type { MistakesTranslation } from '../../../texts/texts.ts';
import type { raftMistakes as en, raftEvents as enEvents, Standing } from './en.ts';
import { ownWorkMistakes } from './own-work.ja.ts';

export const roles = { follower: 'フォロワー', candidate: '候補者', leader: 'リーダー' } as const;

/** Returns, for example, `ターム 5 の候補者`. */
export const standing = ({ role, term }: Standing): string => `ターム ${term} の${roles[role]}`;

export const raftMistakes: MistakesTranslation<typeof en> = {
  ...ownWorkMistakes,
  'two-leaders': ({ first, second, term }) => ({
    found: `${first} と ${second} が、どちらもターム ${term} のリーダーです。`,
    expected:
      '1 つのタームにリーダーは 1 台までです。リーダーには過半数の票が必要で、各ノードの投票はタームごとに 1 回です。',
    rule: 'Election Safety（§5.2）',
  }),
  'leader-changed-log': ({ node, term, index }) => ({
    found: `ターム ${term} のリーダー ${node} が、自分のログのエントリ ${index} を変更または削除しました。`,
    expected: 'リーダーは自分のログに追加するだけです。',
    rule: 'Leader Append-Only（§5.3）',
  }),
  'logs-disagree': ({ first, second, same, different }) => ({
    found: `${first} と ${second} のログは、インデックス ${same} のタームは同じですが、インデックス ${different} のタームが違います。`,
    expected: '2 つのログで、あるインデックスのタームが同じなら、そのインデックスまでのエントリはすべて同じです。',
    rule: 'Log Matching（§5.3）',
  }),
  'committed-entry-missing': ({ node, term, index, committed }) => ({
    found: `${node} はターム ${term} のリーダーですが、すでにコミットされたエントリ ${index}（ターム ${committed}）がログにありません。`,
    expected: 'リーダーのログには、より小さいタームでコミットされたエントリがすべてあります。',
    rule: 'Leader Completeness（§5.4）',
  }),
  'commit-without-entry': ({ node, index }) => ({
    found: `${node} の \`commitIndex\` は ${index} 以上ですが、ログにエントリ ${index} がありません。`,
    expected: '`commitIndex` は、ログの最後のインデックスを超えません。',
    rule: 'State Machine Safety（§5.4.3）',
  }),
  'commit-beyond-log': ({ node, index, last }) => ({
    found: `${node} の \`commitIndex\` は ${index} ですが、ログは${last === 0 ? '空です' : `エントリ ${last} で終わっています`}。`,
    expected: `持っていないエントリは適用できないので、\`commitIndex\` は ${last} 以下です。`,
    rule: '図 2「AppendEntries RPC」受信側の規則 5、「Rules for All Servers」',
    hint: '`commitIndex` を設定しているのはどの行で、新しい値の上限は何ですか。コミット済みのエントリを削除する行はありませんか。',
  }),
  'role-replaced': ({ node, term }) => ({
    found: `${node} はターム ${term} のリーダーです。あなたのコードが \`state.role\` のオブジェクトを置き換えたため、フレームワークは新しくリーダーになったとみなし、\`onElected\` を再び呼び出しました。`,
    expected: 'リーダーは `state.role` のオブジェクトを置き換えず、そのフィールドだけを変更します。',
    rule: '`state.role` の新しいオブジェクトは、新しい役割を意味する',
    hint: '`state.role = { ...state.role }` を探してください。代わりに `state.role.nextIndex[peer] = 1` のようにフィールドへ代入します。',
  }),
  'invalid-entry': ({ node, index, json, role }) => ({
    found:
      json === 'undefined'
        ? `${node} のログに抜けができ、エントリ ${index} がありません。`
        : `${node} のログのエントリ ${index} が ${json} です。`,
    expected: 'ログに抜けはなく、エントリには `term` と `command` があります。',
    rule: 'ログはエントリのリスト',
    hint:
      json !== 'undefined'
        ? '新しいエントリとして、`replaceAfter` にどの値を渡していますか。'
        : role === 'follower'
          ? 'このメッセージは、拒否して `return` すべきではありませんか。そうでなければ、`replaceAfter` に渡しているインデックスはどれですか。'
          : '`replaceAfter` に渡しているインデックスが、ログの最後のインデックスより大きくありませんか。',
  }),
  'different-term-committed': ({ node, index, term, committed }) => ({
    found: `${node} はインデックス ${index} でターム ${term} のエントリをコミットしましたが、別のノードはそこでターム ${committed} のエントリをコミットしています。`,
    expected: '同じインデックスでは、すべてのノードが同じエントリをコミットします。',
    rule: 'State Machine Safety（§5.4.3）',
  }),
  'different-command-committed': ({ node, index, term }) => ({
    found: `${node} がインデックス ${index} でコミットしたエントリは、ほかのノードとタームは同じ（${term}）ですが、コマンドが違います。`,
    expected: '同じインデックスでは、すべてのノードが同じエントリをコミットします。',
    rule: 'State Machine Safety（§5.4.3）',
  }),
  'too-few-voters': ({ node, index, voters, stored }) => ({
    found: `リーダー ${node} がエントリ ${index} をコミットしました。投票者は ${voters} です。そのうち、このエントリを保存しているノード: ${stored || 'なし'}。`,
    expected:
      'コミットするエントリは、今の投票者の過半数が保存しています。そうでないと、次のリーダーにそのエントリがないかもしれません。',
    rule: 'Leader Completeness（§5.4）',
    hint: 'どのノードを数えていますか。リーダーである間にも、投票者と `state.peers` は変わることがあります。',
  }),
  'member-stays-behind': ({ node, applied, index, ms }) => ({
    found: `エントリ ${index} はコミット済みで、ネットワークは ${ms} ms の間正常でした。しかし、メンバー ${node} の \`lastApplied\` は ${applied} のままです。`,
    expected: '新しいメンバーも、スナップショットが必要なメンバーも、追いつきます。',
    rule: 'どのフォロワーも、いつかはすべてのエントリを保存する（§5.3）',
    hint: `リーダーは ${node} に何か送っていますか。送っているなら、${node} がそれを保存しないのはなぜですか。`,
  }),
  'invalid-message': ({ kind, json, negative, part }) => ({
    found: `実際のノードなら破棄する ${kind} を送りました：${negative ? `\`${negative}\` が ` : ''}${json}。`,
    expected: `型のフィールドがすべてあり、数はすべて 0 以上です。${kind === 'InstallSnapshot' ? '`data` は `snapshot.chunks` の 1 つです。' : ''}`,
    rule: 'ノードはすべてのメッセージを検証する',
    hint:
      negative === 'prevLogIndex'
        ? '`nextIndex` が 1 より小さくなることはありませんか。設定している行をすべて見てください。'
        : 'メッセージを `@weekend/raft` の型と比べてください。足りない、空、または負のフィールドはどれですか。',
    ...(part && {
      found: `\`chunkCount\` が ${part.chunkCount} のスナップショットの部分 ${part.chunk} を送りました。この部分は存在しません。`,
      expected:
        '`chunk` は、部分の数である `chunkCount` より小さい値です。どのスナップショットも部分 0 から始まります。',
      rule: 'Raft §7、図 13',
      hint: '`sendSnapshot` は、要求された番号の部分を送っていますか。保存した要求が別のスナップショットのものなら、部分 0 を送っていますか。その要求には `message.lastIndex` を入れていますか。',
    }),
  }),
};

export const raftEvents: EventsTranslation<typeof enEvents> = {
  'wins-election': '{node} が選挙に勝ちます',
  'members-change': 'メンバーの変更時と同様に、{node} がピア [{peers}] で `onElected` を、続いて `onCommand` を実行',
  'reply-in-term': '{to} が {from} からターム {term} のメッセージを受け取ります',
  'far-behind': 'n1 は {count} 個のエントリを、n2 はその最初の 10 個を持って起動します',
  'tries-index': 'n1 が n2 に prevLogIndex {index} の AppendEntries を送ります',
  'quiet-events': '… 同じようなイベントが続きますが、何も変わりません',
  'repeated-events': '… 同じようなイベントが続きます',
  'other-events': '… 一部のイベントを省略しています',
};
