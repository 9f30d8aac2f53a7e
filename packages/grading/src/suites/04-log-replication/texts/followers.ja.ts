/** Mistakes of followers, in Japanese. */

import type { MistakesTranslation } from '../../../texts/texts.ts';
import { votes } from '../../03-election/texts/votes.ja.ts';
import { type Append, type Difference, type followers as en, position, type WhyNotMatching } from './followers.en.ts';

export const followers: MistakesTranslation<typeof en> = {
  'no-reply': ({ node, append }) => ({
    found: `${node} は${describe(append)}を受け取りました。メッセージはログと一致せず、${node} は返信しませんでした。`,
    expected: 'ログの食い違いがリーダーに伝わるように、`success: false` を返します。',
    hint: noReplyHint,
  }),
  'election-data-changed': ({ node, handler, field }) => ({
    found: `\`${handler}\` が、${node} の${field ? electionFields[field] : '選挙タイマー、役割、ターム、投票先のどれか'}を変えました。${field === 'vote' ? '変更は `state` か、`world.save` に渡したデータにあります。' : ''}`,
    expected: 'これはステージ 03 の選挙が扱います。ログの複製では、役割、ターム、投票先、選挙タイマーを変えません。',
    hint: 'この値を変更または保存しているのはどの行ですか。',
  }),
  'wrong-success': ({ node, log, append, reason }) => ({
    found: `ログのタームが ${log} だった ${node} は${describe(append)}（${position(append, reason)}）を受け入れました。`,
    expected: `拒否します。${whyNot(reason)}からです。`,
    hint: '拒否すべきだとわかるのは、このメッセージのどのフィールドですか。拒否した後、コードは return していますか。',
    instead: `${node} が拒否する`,
  }),
  'wrong-refusal': ({ node, log, append, reply }) => ({
    found: `ログのタームが ${log} だった ${node} は${describe(append)}（${position(append)}）${reply === 'refused' ? 'を拒否しました' : 'に返信しませんでした'}。`,
    expected: `${append.prevLogIndex === 0 ? '`prevLogIndex` が 0 のメッセージは、どのログとも一致する' : `エントリ ${append.prevLogIndex} のタームが ${append.prevLogTerm} で一致している`}ので、成功を返します。`,
    hint:
      reply === 'none'
        ? noReplyHint
        : '`onAppendEntries` は、どんな値を比べていますか。返信の `success` が false になるのはなぜですか。',
    instead: `${node} が受け入れる`,
  }),
  'refused-after-other-vote': ({ node, votedFor, leader, term }) => ({
    found: `${node} はターム ${term} で ${votedFor} に投票しましたが、当選したのは ${leader} でした。${leader} は ${node} のログに合うエントリを送りましたが、${node} は受け入れませんでした。`,
    expected:
      'リーダーに必要なのは過半数の票だけなので、受け入れます。そうしないと、そのタームの間はエントリが届きません。',
    hint: '`onAppendEntries` で `state.votedFor` を読んでいませんか。タームとログで判断してください。',
    instead: `${node} が受け入れる`,
  }),
  'refusal-changed-log': ({ node, append, before, after }) => ({
    found: `${node} は${describe(append)}を拒否する必要がありました。しかし、ログのタームが ${before} から ${after} に変わりました。`,
    expected: 'ログは変わりません。削除してよいのは、現在のリーダーと矛盾するエントリとそれ以降だけです。',
    hint: '2 つの確認が済む前にログを変えたり、拒否した後も処理を続けたりしていませんか。',
  }),
  'wrong-log': ({ node, before, append, log, expected, difference }) => ({
    found: `ログのタームが ${before} の ${node} に${describe(append)}が届くと、ログのタームは ${log} になりました。`,
    expected: `${expected} になります。${differs(difference, append)}。`,
    hint: 'メッセージと元のログを、インデックスごとに比べてください。コードは、どのインデックスの後にどのエントリを入れていますか。',
  }),
  'wrong-match-index': ({ node, append, found, expected }) => ({
    found: `${node} は${describe(append)}（\`prevLogIndex\` ${append.prevLogIndex}）を受け入れ、\`matchIndex\` ${found} を返しました。`,
    expected: `このメッセージからわかるのはそこまでの一致なので、${expected} を返します。`,
    hint: '`matchIndex` を、`prevLogIndex` と `entries` からどう計算していますか。',
    instead: `返信の \`matchIndex\` は ${expected}`,
  }),
  'acknowledged-but-not-saved': ({ node, index, log, saved }) => ({
    found: `${node} は、インデックス ${index} までのエントリ（各ターム ${log}）を保存したと返信しました。しかし、ディスク上の${saved === log ? 'エントリには別のコマンドが入っています' : describeSaved(saved)}。`,
    expected:
      '返信するハンドラーの中で、エントリを保存します。そうしないと、リーダーが当てにしているエントリがクラッシュで失われます。',
    hint: '`replaceAfter` の結果を `world.save` に渡していますか。',
  }),
  'wrong-commit-index': ({ node, before, append, found, expected }) => ({
    found: `ログのタームが ${before.log}、\`commitIndex\` が ${before.commit} の ${node} に${describe(append)}（\`prevLogIndex\` ${append.prevLogIndex}、\`leaderCommit\` ${append.leaderCommit}）が届くと、\`commitIndex\` は ${found} になりました。`,
    expected: `${whyCommitIndex(append, before.commit, expected)}ので、${expected} になります。`,
    hint: 'このメッセージでコミット済みだとわかるのは、フォロワーのどのエントリですか。コードはどの数を比べていますか。',
  }),
  'commit-delayed': ({ node, append, found, expected }) => ({
    found: `${node} に${describe(append)}（\`leaderCommit\` ${append.leaderCommit}）が届くと、\`commitIndex\` は ${found} になりました。`,
    expected: `この時点で ${expected} まで進められます。今のコードも安全ですが、フォロワーでの適用が必要以上に遅れます。`,
  }),
  'commit-index-decreased': ({ node, before, after, followsRule5 }) => ({
    found: `${node} の \`commitIndex\` が ${before} から ${after} に戻りました。`,
    expected: 'コミットされたエントリは取り消されないので、ノードが動いている間 `commitIndex` は減りません。',
    rule: '図 2「Volatile state on all servers」',
    hint: followsRule5
      ? '論文の式（図 2、受信側の規則 5）では、メッセージが `commitIndex` より前で終わると、値が下がることがあります。前の値のほうが大きければ、そのままにしてください。'
      : '`commitIndex` に代入している行をすべて見てください。新しい値が前の値より小さくなることはありませんか。',
  }),
  'applied-entry-changed': ({ node, index }) => ({
    found: `${node} がエントリ ${index} を適用した後で、ログの同じ位置のコマンドが変わりました。`,
    expected: 'コミットされたエントリは変わりません。',
    rule: 'State Machine Safety（§5.4.3）',
  }),
  'reply-to-wrong-node': ({ node, leader, to }) => ({
    found: `${leader} が AppendEntries を送りましたが、${node} は ${to} に返信しました。`,
    expected: `${leader} に返信します。`,
    hint: '`world.send` に渡している宛先はどれですか。',
  }),
  'reply-with-wrong-term': votes['reply-with-wrong-term'],
  'conflict-not-before': ({ node, append, index, most }) => ({
    found: `${node} は${describe(append)}（\`prevLogIndex\` ${most}）を拒否しました。\`conflict.index\` ${index} を返しました。`,
    expected: `\`conflict.index\` は ${most === 1 ? '1 ' : `1 から ${most} までの値`}です。リーダーは、次にこのインデックスからエントリを送ります。`,
    rule: 'Raft §5.3：任意の最適化（プロトコルの往復を減らす方法）',
    hint: '`messages.ts` の `conflict` のコメントを読んでください。フォロワーのどのエントリを表しますか。',
  }),
  'conflict-with-wrong-term': ({ node, log, append, term, expected }) => ({
    found: `ログのタームが ${log} だった ${node} は${describe(append)}を \`conflict.term\` ${term} で拒否しました。`,
    expected: `インデックス ${append.prevLogIndex} に${expected === null ? 'エントリがない' : 'あるエントリのタームな'}ので、\`conflict.term\` は ${expected} です。`,
    rule: 'Raft §5.3：任意の最適化（プロトコルの往復を減らす方法）',
    hint: '`messages.ts` の `conflict` のコメントを読んでください。フォロワーのどのエントリを表しますか。',
  }),
};

export const content = ({ prevLogIndex, count }: Append): string =>
  count === 0 ? 'ハートビート' : `エントリ ${prevLogIndex + 1}${count === 1 ? '' : `〜${prevLogIndex + count}`} `;

const describe = (append: Append): string => ` ${append.from} からの${content(append)}`;

const noReplyHint = '`onAppendEntries` のどの経路でも返信が必要です。返信せずに戻る経路はどれですか。';

const electionFields = { term: 'ターム', vote: '投票先', role: '役割', timer: '選挙タイマー' };

function differs({ index, found, expected }: Difference, { prevLogIndex, count }: Append): string {
  if (expected === null)
    return `エントリ ${index} は余分です。矛盾の後ろのエントリは残さず、同じエントリを 2 回追加しません`;
  if (found === expected) return `エントリ ${index} は、タームは正しいものの、別のエントリのコマンドが入っています`;
  return index > prevLogIndex && index <= prevLogIndex + count
    ? `エントリ ${index} は、リーダーがその位置に送ったエントリ（ターム ${expected}）です`
    : `エントリ ${index} はメッセージと矛盾しないので、そのまま残します`;
}

function whyCommitIndex({ prevLogIndex, count, leaderCommit }: Append, before: number, expected: number): string {
  if (leaderCommit <= before) return `\`leaderCommit\` ${leaderCommit} で新しくコミットされるものはない`;
  if (leaderCommit === expected)
    return `リーダーはエントリ ${expected} までコミットしていて、このメッセージでそこまでの一致を確認できる`;
  if (prevLogIndex + count > expected) return '拒否すべきメッセージでは何もコミットしない';
  return `このメッセージで一致を確認できるのはインデックス ${prevLogIndex + count} までな`;
}

function whyNot(reason: WhyNotMatching): string {
  switch (reason.kind) {
    case 'old-term':
      return `フォロワーはすでにターム ${reason.current} にいる`;
    case 'no-entry':
      return `ログにエントリ ${reason.index} がない`;
    case 'other-term':
      return `エントリ ${reason.index} のタームが ${reason.expected} ではなく ${reason.term} だ`;
    default:
      return reason satisfies never;
  }
}

/** `terms` lists the terms of the saved entries, such as `[5, 5]`. */
export const describeSaved = (terms: string): string =>
  terms === '[]' ? 'ログは空です' : `ログにあるのは、ターム ${terms} のエントリです`;
