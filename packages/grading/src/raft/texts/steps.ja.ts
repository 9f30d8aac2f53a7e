/** The notes about a step's instruction in stages 03 to 05, in Japanese. */
import type { MistakesTranslation } from '../../texts/texts.ts';
import type { DescribeInstruction, stepNotes as en, StepInstruction } from './steps.en.ts';

const instructions: Record<StepInstruction, DescribeInstruction> = {
  'own-vote': (found) => [
    `n1 で \`onElectionTimeout\` を実行した後、候補者の \`votes\` は \`${found}\` です。`,
    '自分の票も過半数に数えるので、`votes` に `state.me` を入れます。',
  ],
  'leader-timer': () => [
    'リーダーのノードで、`onElectionTimeout` が選挙を始めました。',
    'リーダーはすぐに return します。そうしないと、自分のタームを終わらせてしまいます。',
  ],
  'first-nextIndex': (found) => [
    `新しいリーダーのエントリは 3 個です。\`onElected\` の後、フォロワーの \`nextIndex\` は \`${found}\` です。`,
    'リーダーの最後のインデックスに 1 を足した 4 です。',
  ],
  'first-matchIndex': (found) => [
    `\`onElected\` の後、フォロワーの \`matchIndex\` は \`${found}\` です。`,
    '新しいリーダーはフォロワーのエントリをまだ知らないので、0 です。',
  ],
  'entries-after-previous': (found) => [
    `ターム \`[1,1,1]\` のエントリを持つフォロワーが、\`prevLogIndex\` が 1 でターム 2 のエントリを受け取りました。\`onAppendEntries\` の後のログは \`${found}\` です。`,
    '新しいエントリは `prevLogIndex` の直後に入るので、`[1,2]` です。',
  ],
  'starts-at-next': (found) => [
    `フォロワーの \`nextIndex\` は 3 でした。\`sendEntries\` が送った \`prevLogIndex\` は \`${found}\` です。`,
    '`nextIndex` の 1 つ前の 2 です。',
  ],
  'after-success': (found) => [
    `フォロワーが、\`matchIndex\` が 2 の成功の返信を送りました。\`onAppendEntriesReply\` の後、リーダーの値は \`${found}\` です。`,
    '`matchIndex` は 2、`nextIndex` は 3 です。ステップ 6 では、この値でエントリのコピーを数えます。',
  ],
  'after-late-success': (found) => [
    `フォロワーがエントリ 3 を確認した後に、\`matchIndex\` が 1 の遅れた返信が届きました。\`onAppendEntriesReply\` の後、リーダーの値は \`${found}\` です。`,
    '`matchIndex` は 3 のまま、`nextIndex` は 4 のままです。',
  ],
  'after-refusal': (found) => [
    `\`matchIndex\` が 0、\`nextIndex\` が 4 のフォロワーがメッセージを拒否しました。\`onAppendEntriesReply\` の後、リーダーの値は \`${found}\` です。`,
    '`matchIndex` は 0、`nextIndex` は 3 です。',
  ],
  'writer-removed': () => [
    '書き込みの `apply` の後も、そのクライアントが `state.kv.writes` に残っています。',
    'クライアントには返信済みなので、その要素を取り除きます。',
  ],
  'read-refused': (found) => [
    `フォロワーが、モードが \`consistent\` の get を受け取りました。\`onRequest\` の返信は${found === '[]' ? 'ありません' : ` \`${found}\` `}でした。`,
    '`propose` が `null` を返すので、`not-leader` を 1 回返信します。',
  ],
  'first-no-op': (found) => [
    `\`onElected\` がログに追加したコマンドは \`${found}\` です。`,
    '以前のリーダーのエントリをコミットするために、no-op を 1 つ追加します。',
  ],
};

export const stepNotes: MistakesTranslation<typeof en> = {
  'step-instruction': ({ instruction, found: value }) => {
    const [found, expected] = instructions[instruction](value);
    return { found, expected };
  },
};
