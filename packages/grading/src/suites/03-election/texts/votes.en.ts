/** Mistakes with votes, in English. */

import type { MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import type { LogEnd } from '../../raft/messages.ts';

export const votes = {
  'vote-not-granted': ({ node, candidate, term, reply, reason, refused }: VoteNotGranted) => ({
    found: `${refused ? `${node} refused ${refused} in term ${term}, but stored a vote for ${refused}. Then ` : ''}${candidate} asked ${node} for a vote in term ${term}. ${node} ${reply === 'refused' ? 'refused' : 'sent no reply'}.`,
    expected: `${node} grants its vote, because it has granted no vote in term ${term} so far.${!refused && reason.logs?.voter.lastLogIndex ? ` The log of ${candidate} is also new enough. ${compareLogs(reason.logs, node, candidate)}${isShorter(reason.logs) ? ' If the length counted too, these nodes would refuse each other until one log changes.' : ''}` : ''}`,
    hint:
      reply === 'none'
        ? `Which path through your code ends without a reply to this request?${reason.logs?.voter.lastLogIndex ? '' : equalTerms}`
        : refused
          ? storedVoteHint
          : `Which values does \`onRequestVote\` compare? Why is \`voteGranted\` false in its reply?${reason.logs?.voter.lastLogIndex ? '' : equalTerms}`,
    instead: `${node} grants its vote`,
  }),
  'repeated-request-refused': ({ node, candidate, term }: VoteRequested) => ({
    found: `${node} voted for ${candidate} in term ${term}, but did not grant the vote again when the request was repeated.`,
    expected: 'the node grants it again. Your code is safe, but a lost reply costs the candidate this vote.',
  }),
  'refusal-not-sent': ({ node, candidate, term }: VoteRequested) => ({
    found: `${node} had already voted in term ${term}, and sent no reply to the request of ${candidate}.`,
    expected:
      'a reply with `voteGranted: false`. Your code is safe, but the candidate cannot distinguish this refusal from a lost message.',
  }),
  'vote-granted': ({ node, candidate, term, reason }: VoteRequested & { reason: WhyRefuse }) => ({
    found: `${candidate} asked ${node} for a vote in term ${term}. ${node} granted its vote.`,
    expected: `${node} refuses, because ${whyRefuse(reason, node, candidate, term)}`,
    hint: refusalHints[reason.kind],
    hintsOf: reason.kind === 'outdated-log' ? 'up-to-date-log' : 'one-vote-a-term',
    instead: `${node} refuses`,
  }),
  'vote-not-saved': ({ node, candidate, term, saved }: VoteNotSaved) => ({
    found: `${node} voted for ${candidate === node ? 'itself' : candidate} in term ${term}. But on its disk, ${saved.term === term ? `\`votedFor\` is ${saved.votedFor}` : `\`currentTerm\` is ${saved.term} and \`votedFor\` is ${saved.votedFor}`}.`,
    expected: `the same handler saves \`currentTerm\` ${term} and \`votedFor\` ${candidate}.${saved.term === term && saved.votedFor === node ? '' : ` Otherwise, ${node} can vote a second time after a crash.`}`,
    hint:
      saved.term === term && saved.votedFor === node
        ? 'Which name do you store in `votedFor`?'
        : `Do you call \`world.save\` with ${saved.term === term ? 'the vote' : 'the term and the vote'}, after the lines that change \`state\`?`,
    hintsOf: 'survives-crashes',
  }),
  'refused-but-saved': ({ node, candidate }: { node: string; candidate: string }) => ({
    found: `${node} refused ${candidate}, but saved a vote for ${candidate}.`,
    expected: 'a refusal does not change the saved vote.',
    hint: storedVoteHint,
  }),
  /** `reason` is set if the node had to refuse. */
  'two-replies': ({ node, candidate }: Values<'node' | 'candidate'> & { reason?: WhyRefuse }) => ({
    found: `${candidate} asked ${node} for a vote once. ${node} sent two different replies: a refusal and a vote.`,
    expected: `${node} sends one reply. Two replies can contradict each other.`,
    hint: 'A handler continues after `world.send`. Is a `return` or an `else` missing?',
  }),
  'reply-to-wrong-node': ({ node, candidate, to }: { node: string; candidate: string; to: string }) => ({
    found: `${candidate} requested a vote, but ${node} sent the reply to ${to}.`,
    expected: `the reply goes to ${candidate}.`,
    hint: 'Which address do you pass to `world.send`?',
  }),
  'reply-with-wrong-term': ({ node, to, term, current }: Values<'node' | 'to', 'term' | 'current'>) => ({
    found: `${node} is in term ${current}. But its reply to ${to} has \`term\` ${term}.`,
    expected: `\`term\` is ${current}, because a reply always has the current term of its sender.`,
    hint: 'Which term does your code put into the reply?',
    instead: `the reply has term ${current}`,
  }),
  'second-vote': ({ node, term, first, second }: { node: string; term: number; first: string; second: string }) => ({
    found: `${node} voted for ${first} in term ${term}, and then for ${second === node ? 'itself' : second}.`,
    expected: 'a node votes once per term.',
    rule: 'Raft §5.2: one vote per term',
    hint: 'What happened to `votedFor` between the two votes?',
    hintsOf: 'one-vote-a-term',
  }),
} satisfies MistakeTexts;

type VoteRequested = Values<'node' | 'candidate', 'term'>;

type VoteNotGranted = VoteRequested & { reply: 'refused' | 'none'; reason: NoVoteYet; refused?: string };

type VoteNotSaved = VoteRequested & { saved: { term: number | null; votedFor: string | null } };

/** The last entries of the candidate's and of the voter's log. */
export type Logs = Record<'candidate' | 'voter', LogEnd>;

export type WhyGrant = { kind: 'same-candidate' } | NoVoteYet;

/** `logs` is missing if the voter's log is empty, because the voter then accepts any log. */
type NoVoteYet = { kind: 'no-vote-yet'; logs?: Logs };

export type WhyRefuse =
  | { kind: 'old-term'; current: number }
  | { kind: 'already-voted'; votedFor: string; beforeCrash: boolean }
  | { kind: 'outdated-log'; logs: Logs };

function whyRefuse(reason: WhyRefuse, node: string, candidate: string, term: number): string {
  switch (reason.kind) {
    case 'old-term':
      return `it has already seen term ${reason.current}, and term ${term} is older.`;
    case 'already-voted':
      return `it already voted for ${reason.votedFor === node ? 'itself' : reason.votedFor} in term ${term}${reason.beforeCrash ? ', before its crash' : ''}. A node votes only once per term.`;
    case 'outdated-log':
      return `its own log is more up to date. ${compareLogs(reason.logs, node, candidate)}`;
    default:
      return reason satisfies never;
  }
}

const equalTerms =
  ' If the request had a newer term, `onNewerTerm` has already made `state.currentTerm` equal to `message.term`.';
const storedVoteHint = 'Do you change `votedFor` before you have checked all conditions, or after a refusal?';

const refusalHints: Record<WhyRefuse['kind'], string> = {
  'old-term': 'What does your code do if `message.term` is lower than `state.currentTerm`?',
  'already-voted': 'What is the value of `votedFor` when this request arrives? Does your code refuse then?',
  'outdated-log':
    'Which numbers of the last entries does your code compare, and in which order? Does the result decide the reply?',
};

export const isShorter = ({ candidate, voter }: Logs): boolean => candidate.lastLogIndex < voter.lastLogIndex;

/** Names only the numbers that decide which log is more up to date (§5.4.1). */
function compareLogs({ candidate: theirs, voter: own }: Logs, node: string, candidate: string): string {
  if (theirs.lastLogIndex === 0) return `The log of ${candidate} is empty, and the log of ${node} is not.`;
  return theirs.lastLogTerm === own.lastLogTerm
    ? `Both logs end with term ${own.lastLogTerm}, so the last index decides. It is ${theirs.lastLogIndex} for ${candidate} and ${own.lastLogIndex} for ${node}.`
    : `The term of the last entry decides, and it is ${theirs.lastLogTerm} for ${candidate} and ${own.lastLogTerm} for ${node}.`;
}
