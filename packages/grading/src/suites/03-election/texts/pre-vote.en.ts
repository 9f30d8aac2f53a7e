/** Mistakes with Pre-Vote, in English. */

import type { MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import { type Standing, standing } from '../../raft/texts/en.ts';

export const preVote = {
  'no-pre-vote': ({ node, to }: { node: string; to: string }) => ({
    found: `The election timer of ${node} fired, but ${node} sent no PreVote to ${to}.`,
    expected: `${node} first sends a PreVote to every other node, before each election. Otherwise, a node that cannot win raises its term, and disturbs the leader.`,
    hint: 'Does `onElectionTimeout` send a PreVote every time?',
  }),
  'pre-vote-without-majority': ({ votes, size, ...found }: Standing & PreVoteCount) => ({
    found: `${preVotes(found.node, votes, size)} But ${found.node} is now ${standing(found)}.`,
    expected: `${found.node} starts no election yet, because ${votes} of ${size} nodes are not a majority.`,
    hint: 'Count pre-votes like votes. Which replies count, and when does the node forget them?',
  }),
  'pre-vote-majority-ignored': ({ votes, size, ...found }: Standing & PreVoteCount) => ({
    found: `${preVotes(found.node, votes, size)} But ${found.node} is ${standing(found)}.`,
    expected: `${found.node} starts an election in the next term, because ${votes} of ${size} nodes are a majority.`,
    hint: 'Count pre-votes like votes. Which replies count, and when does the node forget them?',
  }),
  'pre-vote-despite-leader': (found: Standing) => ({
    found: `${found.node} asked for pre-votes. Then ${found.node} received a heartbeat from a leader. Then the pre-votes arrived, and ${found.node} became ${standing(found)}.`,
    expected: `${found.node} ignores these pre-votes and stays a follower, because the cluster has a leader.`,
    hint: 'When does the node forget that it asked for pre-votes?',
    suspect: 'onPreVoteReply',
  }),
  'pre-vote-changed-state': ({ node, event, field }: { node: string; event: 'sent' | 'answered'; field: string }) => ({
    found: `${node} changed its \`${field}\` when it ${event} a PreVote.`,
    expected: `\`${field}\` stays the same, because a PreVote is only a question and not an election.`,
  }),
  'pre-vote-reply': ({ node, candidate, reason }: { node: string; candidate: string; reason: PreVoteReason }) => ({
    found: `${candidate} asked ${node} for a pre-vote. ${node} ${preVoteReasons[reason].isYes ? 'did not grant' : 'granted'} the pre-vote.`,
    expected: `${node} ${preVoteReasons[reason].isYes ? 'grants the pre-vote' : 'refuses'}, because ${preVoteReasons[reason].because}.`,
    hint: 'Compare your conditions with part 1 of step 7.',
  }),
  'leader-replaced': ({ leader, term, away, now }: Leader & { away: string; now: Leader }) => ({
    found: `${leader} was the leader of term ${term}. ${away} lost its connection for a while, and now ${now.leader} is the leader of term ${now.term}.`,
    expected: `${leader} stays the leader, because a majority received its heartbeats all the time.`,
    hint: 'When does your `onPreVote` refuse?',
  }),
} satisfies MistakeTexts;

type Leader = Values<'leader', 'term'>;

/** `votes` includes the node's own vote. */
type PreVoteCount = Values<never, 'votes' | 'size'>;

const preVotes = (node: string, votes: number, size: number): string =>
  `Since its timer last fired, ${node} has pre-votes from ${votes} of the ${size} nodes, including itself.`;

const preVoteReasons = {
  'would-vote': { isYes: true, because: 'it hears no leader and the candidate’s log is up to date' },
  'outdated-log': { isYes: false, because: 'its own log is more up to date' },
  'recent-heartbeat': { isYes: false, because: 'it received a heartbeat from its leader a moment ago' },
  'silent-leader': { isYes: true, because: 'it received no heartbeat for a full election timeout' },
  'is-leader': { isYes: false, because: 'it is the leader' },
};

export type PreVoteReason = keyof typeof preVoteReasons;
