/** Mistakes with elections and leaders, in English. */

import { list } from '../../../texts/english.ts';
import type { MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import { type Standing, standing } from '../../raft/texts/en.ts';

export const elections = {
  // Mistakes after a message from a newer term
  'term-not-updated': ({ node, newer, term }: { node: string; newer: number; term: number }) => ({
    found: `${node} received a message with term ${newer}. Afterwards, its \`currentTerm\` is ${term}.`,
    expected: `\`currentTerm\` is ${newer}, because a node moves to the newest term that it has seen.`,
    hint: 'Does `onNewerTerm` set `state.currentTerm` to `term`, in every case?',
  }),
  'not-follower': ({ newer, ...found }: Standing & { newer: number }) => ({
    found: `${found.node} received a message with the newer term ${newer}. Afterwards, ${found.node} is ${standing(found)}.`,
    expected: `${found.node} becomes a follower in term ${newer}. A role from an older term no longer counts.`,
    hint: 'Does `onNewerTerm` make every node a follower, whatever its role was?',
    hintsOf: 'newer-term',
    instead: `${found.node} becomes a follower`,
  }),
  'old-vote-kept': ({ node, term, votedFor }: Vote) => ({
    found: `${node} moved to the newer term ${term} and has not voted in this term. But its \`votedFor\` is ${votedFor}.`,
    expected: '`votedFor` is null, because a vote from an older term does not count in a new term.',
    hint: 'What happens to `votedFor` when the term changes?',
  }),
  'old-vote-saved': ({ node, term, votedFor }: Vote) => ({
    found: `${node} moved to the newer term ${term} and has not voted in this term. But on its disk, \`votedFor\` is ${votedFor}.`,
    expected: `${node} saves \`votedFor\` null with the new term. Otherwise, the old vote comes back after a crash.`,
    hint: 'Do you set `votedFor` to `null` first, and then pass it to `world.save`?',
  }),
  'unknown-leader': ({ node, leader, term }: { node: string; leader: string; term: number }) => ({
    found: `${node} is a follower in term ${term} and has received no heartbeat in this term. But its \`role.leader\` is ${leader}.`,
    expected: `\`role.leader\` is null, because ${node} does not know the leader of term ${term} yet.`,
    hint: '`role.leader` names the leader of the current term. When do you set it, and when is it `null`?',
    hintsOf: 'yields-to-the-leader',
  }),
  'term-not-saved': ({ node, term, saved }: { node: string; term: number; saved: number | null }) => ({
    found: `${node} moved to term ${term}. But ${saved === null ? 'no term is saved on its disk' : `its disk still has term ${saved}`}.`,
    expected: `${node} saves term ${term}. Otherwise, a crash takes ${node} back to an older term.`,
    hint: 'Does your handler call `world.save` after it has changed the term and the vote?',
    hintsOf: 'survives-crashes',
  }),

  // elections
  'no-timer': (found: Standing) => ({
    found: `${found.node} is ${standing(found)}, but its election timer is not running.`,
    expected: `the election timer is running. Without the timer, ${found.node} cannot start another election.`,
    hint:
      found.role === 'candidate'
        ? 'A timer fires only once. Does `onElectionTimeout` set it again every time?'
        : 'Does `onNewerTerm` set the timer if the old role was leader? Check the role before you replace it. Does other code clear the timer?',
    hintsOf: found.role === 'candidate' ? 'stand-for-election' : 'election-timer',
  }),
  'no-election': ({ node, times, term }: { node: string; times: number; term: number }) => ({
    found: `${node} was in term ${term}. Then its election timer fired${times > 1 ? ` ${times} times` : ''}, but ${node} started no election in a newer term.`,
    expected: `when the timer fires, ${node} becomes a candidate in term ${term + 1}. Without a new election, the cluster can stay without a leader.`,
    hint: 'Does `onElectionTimeout` raise the term and set the role, on a follower and on a candidate? Only a leader returns early.',
    hintsOf: 'stand-for-election',
  }),
  'not-candidate': (found: Standing) => ({
    found: `${found.node} started an election and has only its own vote, but is ${standing(found)}.`,
    expected: `${found.node} is a candidate, because it has no majority yet.`,
    hint:
      found.role === 'leader'
        ? 'Which line makes this node the leader? A leader needs the votes of more than half of all nodes.'
        : 'Does `onElectionTimeout` make the node a candidate?',
  }),
  'no-own-vote': ({ node, term, votedFor }: Vote) => ({
    found: `${node} is a candidate in term ${term}, but its \`votedFor\` is ${votedFor}.`,
    expected: `\`votedFor\` is ${node}, because a candidate votes for itself.`,
  }),
  'nodes-not-asked': ({ node, term, missing }: { node: string; term: number; missing: string[] }) => ({
    found: `${node} started an election in term ${term}, but sent no RequestVote to ${list(missing)}.`,
    expected: `${node} sends a RequestVote to every other node. It may need the vote of each of them.`,
    hint: '`state.peers` contains all other nodes. To which nodes do you send the request?',
  }),
  'asked-itself': ({ node }: { node: string }) => ({
    found: `${node} started an election and sent a RequestVote to itself.`,
    expected: `${node} asks only the other nodes. Its own vote needs no message.`,
    hint: 'To which nodes do you send the request?',
  }),
  'wrong-request': ({ node, to, kind, field, found, expected }: WrongField) => ({
    found: `${node} sent a ${kind} to ${to}. In this message, \`${field}\` is ${found}.`,
    expected: `\`${field}\` is ${expected}${field in requestFields ? `, ${requestFields[field]}` : ''}.`,
    hint: `Compare \`${field}\` with the example in step 2 of the task.${kind === 'RequestVote' && field === 'term' && found < expected ? ' Do you raise `state.currentTerm` before you build the message?' : ''}`,
    instead: `\`${field}\` is ${expected}`,
  }),

  // the majority
  'majority-ignored': ({ votes, size, votedIn, ...found }: Standing & Values<never, 'votes' | 'size' | 'votedIn'>) => ({
    found: `${size === 1 ? `${found.node} is the only node, and started an election in term ${votedIn}` : `In term ${votedIn}, ${votes} of the ${size} nodes voted for ${found.node}, including ${found.node} itself`}. But ${found.node} ${found.role === 'candidate' && found.term === votedIn ? 'is still a candidate' : `gave up this election, and is now ${standing(found)}`}.`,
    expected: `${found.node} becomes the leader of term ${votedIn}, because ${size === 1 ? 'its own vote is a majority' : `${votes} of ${size} votes are a majority`}.`,
    hint:
      found.role === 'candidate' && found.term === votedIn
        ? size === 1
          ? 'A single node receives no replies. Does `onElectionTimeout` count the votes, and is one vote a majority in your count?'
          : 'What is in `votes` after each reply? Does your code then check for a majority, and how many votes does it require?'
        : 'The candidate could still win. Why does the marked event change its role or its term?',
    hintsOf: 'majority',
  }),
  'leader-too-early': ({
    node,
    term,
    votes,
    size,
    needed,
    hasGrown,
  }: Values<'node', 'term' | 'votes' | 'size' | 'needed'> & { hasGrown?: boolean }) => ({
    found: `${hasGrown ? 'Before this election, two nodes were added to `state.peers`. ' : ''}In term ${term}, ${votes === 1 ? `${node} had only its own vote` : `only ${votes} of the ${size} nodes voted for ${node}, including ${node} itself`}. But ${node} became the leader.`,
    expected: `${node} is not the leader yet. A majority of ${size} nodes needs ${needed} votes from different nodes, all in term ${term}.`,
    hint: 'Which votes did your code count, and how many does it require? A majority is more than half of all nodes.',
  }),
  'asked-after-refusal': ({ node, refusals, requests }: { node: string; refusals: number; requests: number }) => ({
    found: `The candidate ${node} received ${refusals} refusals. In reply, ${node} sent ${requests} new vote requests.`,
    expected: `${node} does not answer a refusal with a new request. Otherwise, requests and refusals never end.`,
    hint: 'What does `onRequestVoteReply` send?',
  }),
  'late-votes-counted': ({ old, ...found }: Standing & { old: number }) => ({
    found: `${found.node} gave up its election in term ${old}. Then late votes for that term arrived, and now it is ${standing(found)}.`,
    expected: `${found.node} ignores the votes and stays a follower in term ${old + 1}.`,
    hint: 'For which election were these votes? What does `onRequestVoteReply` check before it counts a vote?',
  }),
  'won-again': ({ node, messages }: { node: string; messages: number }) => ({
    found: `${node} was already the leader. Then one more vote arrived, and ${node} sent ${messages} messages because of this vote.`,
    expected: `${node} ignores the vote, because the election is over.`,
    hint: 'Which role does the node have when this vote arrives? What does `onRequestVoteReply` check before it counts a vote?',
  }),

  // Mistakes that concern the leader of the current term
  'leader-stepped-down': ({ led, event, ...found }: Standing & { led: number; event: LeaderEvent }) => ({
    found: `${found.node} was the leader of term ${led}. ${leaderEvents[event]}. Now ${found.node} is ${standing(found)}.`,
    expected: `${found.node} stays the leader of term ${led}, because it has seen no newer term.`,
    hint: 'What does the handler of the marked event do when the node is a leader?',
  }),
  'candidate-gave-up': ({ stood, ...found }: Standing & { stood: number }) => ({
    found: `${found.node} was a candidate in term ${stood}. A heartbeat from an older term arrived, and now it is ${standing(found)}.`,
    expected: `${found.node} ignores the old leader and stays a candidate.`,
    hint: 'Compare the term of the message with `currentTerm`. What does the node do when the message is older?',
  }),
  'leader-not-followed': ({
    leader,
    led,
    late,
    ...found
  }: Standing & { leader: string; led: number; late?: string }) => ({
    found: `${leader} is the leader of term ${led}, and ${found.node} received its heartbeat. ${late ? `Then a late ${late} arrived from another node, and now` : 'But'} ${found.node} is ${standing(found)}.`,
    expected: `${found.node} is a follower in term ${led}, because this term already has a leader.`,
    ...(late && { hint: 'Why does the marked event change the role or the term?' }),
  }),
  'wrong-leader': ({ node, leader, term, found }: WrongLeader) => ({
    found: `${leader} is the leader of term ${term}, and ${node} received its heartbeat. But now \`role.leader\` of ${node} is ${found}.`,
    expected: `\`role.leader\` is ${leader}, the leader of the current term. Clients find the leader through this field.`,
    hint: '`role.leader` names the leader of the current term. When do you set it, and when is it `null`?',
    hintsOf: 'yields-to-the-leader',
  }),
} satisfies MistakeTexts;

type Vote = Values<'node', 'term'> & { votedFor: string | null };

type WrongField = Values<'node' | 'to' | 'kind' | 'field'> & Record<'found' | 'expected', string | number>;

type WrongLeader = Values<'node' | 'leader', 'term'> & { found: string | null; isAfterVote?: boolean };

const requestFields: Record<string, string> = {
  term: 'the current term of the sender',
  candidateId: 'the name of the sender',
  lastLogIndex: 'the index of the last entry in the sender’s log (0 for an empty log)',
  lastLogTerm: 'the term of the last entry in the sender’s log (0 for an empty log)',
};

const leaderEvents = {
  timer: 'Its election timer fired',
  'late-replies': 'Late replies to its vote requests arrived',
  'vote-request': 'A candidate of the same term requested its vote',
  'old-heartbeat': 'A heartbeat from an older term arrived',
  'pre-vote': 'A PreVote arrived',
};

export type LeaderEvent = keyof typeof leaderEvents;
