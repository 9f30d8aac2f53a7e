/** The mistakes of stage 08, in Japanese. */

import type { MistakesTranslation } from '../../../texts/texts.ts';
import { clients } from '../../05-kv-store/texts/clients.ja.ts';
import type { mistakes as en } from './mistakes.en.ts';

const list = (names: readonly string[]): string => (names.length === 0 ? 'なし' : names.join('、'));
const verbs = { add: '追加', remove: '削除' } as const;

export const mistakes: MistakesTranslation<typeof en> = {
  'client-without-reply': (values) => ({
    ...clients['client-without-reply'](values),
    hint: '最後にリーダーはいますか。いなければ `canStartElection` と `ignoresVoteRequest` を、いれば `majorityIndex` を確認してください。',
  }),
  'configuration-changed': ({ node, handler, index, field, before, after }) => ({
    found: `\`${handler}\` が、${node} の${index === 0 ? '初期構成' : `ログのエントリ ${index} `}にあるリスト \`${field}\` を書き換えました（変更前：${list(before)}、変更後：${list(after)}）。`,
    expected:
      'インデックスとタームが同じエントリは全ノードで一致していなければならないので、このリストは変更しません。',
    rule: 'Raft §5.3：エントリの内容は変わらない',
    hint: '`membersAt` が返すのは、コピーではなくログの中のリストそのものです。`push`、`splice`、`sort` ではなく、`[...list]` や `filter` で新しいリストを作ってください。',
  }),
  'wrong-voters': ({ node, length, index, found, expected }) => ({
    found: `${node} のログのエントリは ${length} 個です。${index === 0 ? '構成のエントリはありません' : `最新の構成はエントリ ${index} にあります`}。\`members\` が返した ${node} 以外の投票者は ${list(found)} でした。`,
    expected: `${index === 0 ? 'クラスター開始時' : `コミット前でも、エントリ ${index} `}の構成を返します。${node} 以外の投票者は ${list(expected)} です。`,
    hint: '`members` は、現在のログ全体を見ていますか。リストをそのまま返していますか。',
  }),
  'not-changed': ({ node, change, member }) => ({
    found: `リーダーの ${node} は、${member} を${verbs[change]}する正しい依頼を受け取りました。その後も、${member} はメンバー${change === 'add' ? 'ではありません' : 'のままです'}。`,
    expected: `${member} を${verbs[change]}した構成を追加します。依頼のバージョンは最新で、前の変更はすべてコミット済みです。断ると、運用者は故障したノードを交換できません。`,
    hint: '`canChange(state)` やほかの条件が、この依頼を断っていませんか。断っていないなら、`propose` にどのリストを渡していますか。',
  }),
  'others-changed': ({ node, member, others, areLearners }) => ({
    found: `${node} が変更するのは ${member} だけのはずですが、${list(others)} も変更しました。`,
    expected: `変えるノードは 1 つです。${areLearners ? 'ほかのラーナーの変更は依頼されていないので、そのまま残します。' : 'そうしないと、2 つの過半数に共通のノードがなくなることがあります。'}`,
    hint: '新しい 2 つのリストには、ほかのノードがすべて元のまま入っていますか。',
  }),
  'wrong-version': ({ node, found, expected }) => ({
    found: `${node} の構成のバージョンは ${expected - 1} でした。${node} が追加した新しい構成の${found === null ? 'バージョンがありません' : `バージョンは ${found} です`}。`,
    expected: `前より 1 つ大きい ${expected} です。古い依頼を見分けるために使います。`,
    hint: 'どの `propose` にも、最新の `version` に 1 を足した値を渡していますか。',
  }),
  'second-change': ({ node, member }) => ({
    found: `リーダー ${node} の最新の構成は、まだコミットされていませんでした。しかし、${node} は ${member} を変更する次の構成を追加しました。`,
    expected:
      '前の構成がコミットされるまで、何も変えません。同時に 2 つ変更すると、同じタームにリーダーが 2 台生まれることがあります。',
    hint: 'どの `propose` も、`canChange` が true のときだけ実行していますか。ステップ 2 の B では、`canChange` は必ず false になりますか。',
  }),
  'outdated-change': ({ node, change, member, read, version }) => ({
    found: `${node} は ${member} を${verbs[change]}する依頼を受け付けました。依頼にあるメンバーのバージョンは ${read} ですが、現在のバージョンは ${version} です。`,
    expected:
      '何も変わりません。クライアントが読んだ後に、メンバーが変わっているからです。遅れた依頼は、新しい変更を取り消してしまうことがあります。',
    hint: 'ステップ 2 の C を見てください。遅れた依頼であることは、何から分かりますか。削除の依頼でも同じです。',
  }),
  'needless-change': ({ node, change, member }) => ({
    found: `${node} は ${member} を${verbs[change]}する依頼を受け取り、エントリを追加しました。${member} は${change === 'add' ? 'すでにクラスターのメンバーです' : 'クラスターのメンバーではありません'}。`,
    expected: `依頼を無視します。${change === 'add' ? `そうしないと、${member} がリストに 2 回入り、過半数の計算で 2 回数えられることがあります` : '不要な構成は、必要な変更を待たせ、その依頼のバージョンを古くしてしまいます'}。`,
    hint: 'どの `propose` の前でも、`message.change` を確認し、そのノードを両方のリストで探していますか。',
  }),
  'last-voter-removed': ({ node }) => ({
    found: `${node} はただ 1 つの投票者ですが、自分を削除する依頼を受け入れました。`,
    expected: '最後の投票者は残ります。投票者がいなければ、もう何もコミットできません。',
    hint: 'この変更の後、投票者はいくつ残りますか。ラーナーは数えません。',
  }),
  'follower-changes': ({ node }) => ({
    found: `フォロワーの ${node} が、メンバー追加の依頼を受け取ってログを変えました。`,
    expected: '何も変わりません。エントリを作るのはリーダーだけです。',
  }),
  'own-term-missing': ({ node, term }) => ({
    found: `ターム ${term} で当選した ${node} は、このタームのエントリがコミットされる前にメンバーを変更しました。`,
    expected: `ターム ${term} のエントリがコミットされるまで待ちます。それまでは、前のリーダーの別の変更を持つノードが、選挙に勝って、コミット済みのエントリを上書きするかもしれないからです。`,
    hint: 'ステップ 3 の B と C では、リーダーの `state` の何が違いますか。どの `propose` の前でも、`canChange` を確認していますか。',
  }),
  'votes-too-early': ({ node, member, stored, committed }) => ({
    found: `${node} は ${member} を投票者にしました。最後に追加されてから ${member} が確認したエントリは、コミット済みの ${committed} 個のうち ${stored} 個だけです。`,
    expected: `${member} は、追いつくまでラーナーとしてログを受け取ります。そうしないと、書き込みがこのノードのために待たされることがあります。`,
    hint:
      stored === 0
        ? '`onChangeMembers` は、新しいノードをどのリストに入れていますか。'
        : '`onLearnerProgress` で、`matchIndex` と `state.commitIndex` はいくつですか。この 2 つをどう比べていますか。',
  }),
  'never-votes': ({ node, member }) => ({
    found: `${member} は ${node} のログをすべて保存していますが、\`learners\` から \`voters\` に移っていません。`,
    expected: `${member} を投票者にした新しい構成を追加します。`,
    hint: '`onLearnerProgress` が `propose` を呼ばないのは、どの条件のためですか。呼んでいるなら、両方のリストを変えていますか。',
  }),
  'not-sent': ({ node, member }) => ({
    found: `ラーナーの ${member} に、${node} はハートビートのときに何も送りませんでした。`,
    expected: 'ラーナーも、ほかのノードと同じようにログを受け取ります。',
    hint: '`logReceivers` は、`membersAt` が見つける `learners` をすべて返していますか。',
  }),
  'wrong-majority': ({ voters, stored, found, expected, length }) => ({
    found: `${voters.includes('n1') ? '' : 'リーダーの n1 は投票者ではありません。'}投票者が保存しているエントリの数は、${list(voters.map((name) => `${name} が ${stored[name] ?? (name === 'n1' ? length : 0)} 個`))}です。\`majorityIndex\` の戻り値は ${found ?? 'なし'} でした。`,
    expected: `${expected} を返します。投票者 ${voters.length} 台の過半数は ${Math.floor(voters.length / 2) + 1} 台で、それだけの投票者が保存している最後のエントリだからです。`,
    hint: 'コードは、これらの投票者のインデックスを過不足なく使っていますか。それぞれの値はいくつですか。何台の投票者が保存していることを求め、それを満たす最大のインデックスをそのまま返していますか。',
  }),
  'steps-down-too-early': ({ node }) => ({
    found: `リーダーの ${node} は、自分を削除するエントリを追加し、それがコミットされる前に退任しました。`,
    expected: `それまでは ${node} がリーダーを続けます。ほかのノードには、まだエントリが届いていないかもしれません。`,
    hint: '`state.role` を変えているのはどの行ですか。削除がコミットされる前に実行されていませんか。',
  }),
  'stays-leader': ({ node, role }) => ({
    found: `${node} の削除はコミットされましたが、${node} は${role === 'follower' ? '自分をリーダーとして記録しています' : role === 'leader' ? 'まだリーダーです' : '候補者です'}。`,
    expected: `リーダーを知らないフォロワーになります。そうしないと、${role === 'candidate' ? '削除されたノードが投票者と選挙で争います' : 'いつ停止されてもおかしくないノードに、クライアントが頼り続けます'}。`,
    hint: '`onMembersCommitted` は、いつ、どの値に `state.role` を変えますか。',
  }),
  'voter-steps-down': ({ node, member }) => ({
    found: `${member} の削除がコミットされると、リーダーの ${node} が退任しました。`,
    expected: `${node} はまだ投票者なので、リーダーを続けます。退任すると、クライアントは不要な選挙を待たされます。`,
    hint: 'ステップ 6 の例にある 2 つのリーダーでは、`members` の何が違いますか。',
  }),
  'non-voter-stands': ({ node, kind }) => ({
    found: `${node} は${kind === 'removed' ? 'メンバーではない' : 'ラーナーな'}のに、タイマーが切れると選挙を始めました。`,
    expected:
      '投票者ではないので、選挙を始めません。始めると、新しいタームのせいで、動いているリーダーが退任することがあります。',
    hint: `ステップ 6 の A と ${kind === 'removed' ? 'B を比べてください。削除がコミット済みかどうかを確認していますか。`commitIndex` の位置のエントリもコミット済みです。' : 'C を比べてください。前の構成で投票者だったのは、どちらのノードですか。'}`,
  }),
  'voter-does-not-stand': ({ node }) => ({
    found: `投票者の ${node} は、選挙タイマーが切れても選挙を始めませんでした。`,
    expected: 'どの投票者も選挙を始められます。そうしないと、リーダーがいないままになることがあります。',
    hint: 'ここで `canStartElection` が false を返すのはなぜですか。最新の構成の投票者は、その構成のコミット前でも選挙を始められます。',
  }),
  'removal-stops-elections': ({ node }) => ({
    found: `投票者 ${node} を削除するエントリはログにありますが、\`commitIndex\` より後です。タイマーが切れても、選挙を始めませんでした。`,
    expected:
      '選挙を始めます。削除がコミットされるまでは、当選できるのがこのノードだけかもしれません。始めないと、リーダーが二度と決まらないことがあります。',
    hint: 'ステップ 6 の A で、n2 は当選できますか。n1 は、この場合を B や C とどう見分けられますか。',
  }),
  disturbed: ({ node, role, term }) => ({
    found: `${role === 'leader' ? `${node} はリーダーです` : `${node} は \`electionTimeout.min\` 以内にハートビートを受け取っています`}。そこにターム ${term} の投票依頼が届くと、${node} はそれに従いました。`,
    expected: 'タームも含めて、依頼をすべて無視します。クラスターには、おそらく動いているリーダーがいるからです。',
    hint: `${role === 'leader' ? '`ignoresVoteRequest` は、リーダーでは必ず true を返しますか。' : '`state.lastContact` からの経過時間はいくつですか。それをどう比べていますか。'}どの候補者かによって、結果を変えてはいけません。`,
  }),
  'ignores-every-request': ({ node, silence }) => ({
    found: `${node} は${silence === 0 ? 'ハートビートを一度も受け取っていない' : `${silence} ミリ秒の間ハートビートを受け取っていない`}のに、当選すべき候補者の依頼を無視しました。`,
    expected:
      '投票します。新しいリーダーが必要かもしれません。フォロワーが依頼を無視するのは、ハートビートの後の `electionTimeout.min` の間だけです。',
    hint: '判断に使ってよいのは、役割と、`electionTimeout.min` より短い時間内にハートビートがあったかどうかだけです。どの候補者かによって、結果を変えてはいけません。`ignoresVoteRequest` は、どんな値を比べていますか。',
  }),
  'removal-not-sent': ({ node, member }) => ({
    found: `${member} は、自分を削除するエントリにまだ返信していません。${node} は、ハートビートのときに ${member} に何も送りませんでした。`,
    expected: `${member} はそのエントリまでログを受け取ります。そうしないと、削除されたことが分かりません。`,
    hint: '`logReceivers` は、`formerMembers(state)` のノードをすべて返していますか。',
  }),
};
