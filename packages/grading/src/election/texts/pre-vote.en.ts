/** Mistakes with Pre-Vote, in English. */
import { type Standing, standing } from '../../raft/texts/en.ts';
import type { MistakeTexts } from '../../texts/texts.ts';

export const preVote = {
  'no-pre-vote': ({ node, to }: { node: string; to: string }) => ({
    found: `The election timer of ${node} fired, but ${node} sent no PreVote to ${to}.`,
    expected: 'every other node receives a PreVote.',
    hint: 'Every election begins with a PreVote, also the second one of a candidate. What does `onElectionTimeout` send?',
  }),
  'pre-vote-without-majority': ({ votes, size, ...found }: Standing & PreVoteCount) => ({
    found: `In its latest round of PreVotes, ${found.node} received yes from ${votes - 1} of the ${size - 1} other nodes. Now it is ${standing(found)}.`,
    expected: `the node stays in its term and waits for more replies. With its own vote, it has ${votes} of ${size} votes.`,
    hint: 'Count PreVotes like votes. Which replies count, and when does the node discard them?',
  }),
  'pre-vote-majority-ignored': ({ votes, size, ...found }: Standing & PreVoteCount) => ({
    found: `In its latest round of PreVotes, ${found.node} received yes from ${votes - 1} of the ${size - 1} other nodes, but is ${standing(found)}.`,
    expected: `the node starts an election in the next term. With its own vote, it has ${votes} of ${size} votes.`,
    hint: 'Count PreVotes like votes. Which replies count, and when does the node discard them?',
  }),
  'pre-vote-despite-leader': (found: Standing) => ({
    found: `${found.node} sent PreVotes and then received a heartbeat. Late replies arrived, and now it is ${standing(found)}.`,
    expected: 'the node follows the leader and ignores the replies.',
    hint: 'Count PreVotes like votes. Which replies count, and when does the node discard them?',
  }),
  'pre-vote-changed-state': ({ node, event, field }: { node: string; event: 'sent' | 'answered'; field: string }) => ({
    found: `${node} ${event} a PreVote, and \`${field}\` changed.`,
    expected: 'a PreVote changes neither the term nor the vote nor the log.',
  }),
  'pre-vote-reply': ({ node, candidate, reason }: { node: string; candidate: string; reason: PreVoteReason }) => ({
    found: `${node} answered the PreVote of ${candidate} with ${preVoteReasons[reason].expected === 'yes' ? 'no or not at all' : 'yes'}.`,
    expected: `${preVoteReasons[reason].expected}, because ${preVoteReasons[reason].because}.`,
    hint: 'Read §9.6 of Ongaro’s dissertation, "Preventing disruptions when a server rejoins the cluster". When does a node answer no?',
  }),
  'leader-replaced': ({
    leader,
    term,
    away,
    now,
  }: {
    leader: string;
    term: number;
    away: string;
    now: { leader: string; term: number };
  }) => ({
    found: `${leader} was the leader of term ${term}. ${away} lost its connection for a while, and now ${now.leader} is the leader of term ${now.term}.`,
    expected: `${leader} stays the leader, because a majority received its heartbeats all the time.`,
    hint: 'Read §9.6 of Ongaro’s dissertation, "Preventing disruptions when a server rejoins the cluster". When does a node answer no?',
  }),
} satisfies MistakeTexts;

/** `votes` includes the node's own vote. */
interface PreVoteCount {
  votes: number;
  size: number;
}

const preVoteReasons = {
  'would-vote': { expected: 'yes', because: 'the log is up to date and the node receives no heartbeats' },
  'outdated-log': { expected: 'no', because: 'the log of the node is more up to date' },
  'recent-heartbeat': { expected: 'no', because: 'the node received a heartbeat a moment ago' },
  'silent-leader': { expected: 'yes', because: 'the node received no heartbeat for a full election timeout' },
  'is-leader': { expected: 'no', because: 'the node is the leader' },
};

export type PreVoteReason = keyof typeof preVoteReasons;
