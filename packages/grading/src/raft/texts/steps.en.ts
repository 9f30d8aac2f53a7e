/** The notes about a step's instruction in stages 03 to 05, in English. `found` is the observed value as JSON. */
import type { MistakeTexts } from '../../texts/texts.ts';

const instructions = {
  'own-vote': (found) => [
    `After \`onElectionTimeout\` on n1, the candidate’s \`votes\` are \`${found}\`.`,
    '`votes` contains `state.me`, because the own vote counts for the majority.',
  ],
  'leader-timer': () => [
    '`onElectionTimeout` started an election on a node that was the leader.',
    'a leader returns at once. Otherwise, it ends its own term.',
  ],
  'first-nextIndex': (found) => [
    `A new leader has 3 entries. After \`onElected\`, \`nextIndex\` of a follower is \`${found}\`.`,
    '4, the leader’s last index plus 1.',
  ],
  'first-matchIndex': (found) => [
    `After \`onElected\`, \`matchIndex\` of a follower is \`${found}\`.`,
    '0, because a new leader knows of no entry on any follower.',
  ],
  'entries-after-previous': (found) => [
    `A follower had entries of the terms \`[1,1,1]\`, and received one of term 2 with \`prevLogIndex\` 1. After \`onAppendEntries\`, it has \`${found}\`.`,
    '`[1,2]`, because the new entries belong directly after `prevLogIndex`.',
  ],
  'starts-at-next': (found) => [
    `\`nextIndex\` of a follower was 3, and \`sendEntries\` sent \`prevLogIndex\` \`${found}\`.`,
    '2, the index before `nextIndex`.',
  ],
  'after-success': (found) => [
    `A follower replied with success and \`matchIndex\` 2. After \`onAppendEntriesReply\`, the leader has \`${found}\` for it.`,
    '`matchIndex` 2 and `nextIndex` 3. Step 6 counts the copies of an entry with these numbers.',
  ],
  'after-late-success': (found) => [
    `A follower had confirmed entry 3, and then its late reply with \`matchIndex\` 1 arrived. After \`onAppendEntriesReply\`, the leader has \`${found}\` for it.`,
    '`matchIndex` stays 3 and `nextIndex` stays 4.',
  ],
  'after-refusal': (found) => [
    `A follower with \`matchIndex\` 0 and \`nextIndex\` 4 refused a message. After \`onAppendEntriesReply\`, the leader has \`${found}\` for it.`,
    '`matchIndex` 0 and `nextIndex` 3.',
  ],
  'writer-removed': () => [
    'After `apply` for a write, its client is still in `state.kv.writes`.',
    'the item is removed, because the client has its reply.',
  ],
  'read-refused': (found) => [
    `A follower received a get with the mode \`consistent\`. ${found === '[]' ? '`onRequest` sent no reply' : `\`onRequest\` sent the replies \`${found}\``}.`,
    'one reply with `not-leader`, because `propose` returned `null`.',
  ],
  'first-no-op': (found) => [
    `\`onElected\` proposed \`${found}\`.`,
    'one no-op, which commits the entries of earlier leaders.',
  ],
} satisfies Record<string, DescribeInstruction>;

export type DescribeInstruction = (found: string) => [found: string, expected: string];

export type StepInstruction = keyof typeof instructions;

export const stepNotes = {
  'step-instruction': ({ instruction, found: value }: { instruction: StepInstruction; found: string }) => {
    const [found, expected] = instructions[instruction](value);
    return { found, expected };
  },
} satisfies MistakeTexts;
