/**
 * All texts of stage 08 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */
import { clients } from '../../kv-store/texts/clients.en.ts';
import { store } from '../../kv-store/texts/store.en.ts';
import { raftMistakes } from '../../raft/texts/en.ts';
import type { Values } from '../../raft/texts/values.ts';
import type { StageTexts } from '../../texts/texts.ts';

interface Change {
  node: string;
  change: 'add' | 'remove';
  member: string;
}

const list = (names: readonly string[]): string => (names.length === 0 ? 'none' : names.join(', '));

type WrongPeers = { node: string; index: number; found: readonly string[]; expected: readonly string[] };

interface WrongMajority extends Record<'voters' | 'learners', readonly string[]> {
  length: number;
  expected: number;
  stored: Readonly<Record<string, number>>;
  found: number | null;
}

export const en = {
  title: 'Membership changes',
  milestones: {
    'current-members': {
      title: 'A node uses the latest configuration in its log',
      rule: 'Raft dissertation §4.1',
      hints: [
        'Read §4.1 of the dissertation. When does a server begin to use a new configuration?',
        'A new leader can overwrite an entry that is not committed. Which members are valid then?',
        'Look at `membersAt`. Which entries does it consider with and without its second argument?',
      ],
    },
    'one-at-a-time': {
      title: 'A leader changes one member at a time',
      rule: 'Raft dissertation §4.1, Figure 4.3',
      hints: [
        'Figure 4.3 shows why one server at a time is safe. Which two majorities must have a server in common?',
        'Two changes are in the log, and neither is committed. Which majorities are possible then?',
        'A request can arrive again much later. Which number shows that the request belongs to an older configuration?',
      ],
    },
    'own-term-first': {
      title: 'A new leader commits an entry of its own term before it changes members',
      rule: 'Raft single-server membership changes, correction of 2015',
      hints: [
        'Search for “bug in single-server membership changes”, Ongaro’s message of 2015. What can go wrong with two leaders in a row?',
        'A leader knows that all entries in its log are committed, but must not change members yet. Which entry is missing?',
        'Compare the term of the last committed entry with `currentTerm`.',
      ],
    },
    'learners-first': {
      title: 'A new node receives the log before it votes',
      rule: 'Raft dissertation §4.2.1',
      hints: [
        'A new node with an empty log counts for the majority. How long do clients have to wait for their writes?',
        'A learner receives the log and has no vote. Which handler decides which nodes receive the log?',
        'Making a learner a voter is a change like any other. Which conditions apply to it?',
      ],
    },
    'majority-of-voters': {
      title: 'Only voters count for a majority',
      rule: 'Raft dissertation §4.1, §4.2.2',
      hints: [
        'List the voters, and the last entry that each of them stores. Up to which index have more than half of them stored the log?',
        'The leader stores its whole log. Does the leader always count for the majority?',
        'Sort the last indexes that the voters store. Which position do you read with 2, 3, 4 and 5 voters?',
      ],
    },
    'removed-leader': {
      title: 'A removed leader steps down when its removal is committed',
      rule: 'Raft dissertation §4.2.2',
      hints: [
        'The entry that removes the leader must reach the other nodes. Which node sends it?',
        'The removal is committed. Which role does the former leader have now?',
        'A learner and a removed node have election timers too. What may happen when they fire?',
      ],
    },
    'disruptive-servers': {
      title: 'Removed nodes do not disturb the cluster',
      rule: 'Raft dissertation §4.2.3',
      hints: [
        'A removed node receives no heartbeats and starts one election after another, each in a newer term. What do the others do with its requests?',
        'A node that receives heartbeats knows that no election is needed. For how long after a heartbeat is this true?',
        'When the leader has really failed, its successor needs votes. Does your node grant them then?',
      ],
    },
    'random-faults': {
      title: 'Under any faults, clients see one correct store while members change',
      rule: 'Raft Figure 3; dissertation, chapter 4',
      hints: [
        'Read the events from the end. Which voters did each leader count for its majority?',
        'Find two majorities that have no node in common. Which change made that possible?',
        'Replay the seed with `--steps`, and compare `configurations` of the nodes.',
      ],
    },
  },
  mistakes: {
    ...raftMistakes,
    ...clients,
    ...store,
    'client-without-reply': (values: Values<'client' | 'request', 'ms'>) => ({
      ...clients['client-without-reply'](values),
      hint: 'Does the cluster have a leader at the end? If not, check `canStartElection` and `ignoresVoteRequest`. If it has one, check `majorityIndex`.',
    }),
    'wrong-peers': ({ node, index, found, expected }: WrongPeers) => ({
      found: `\`members\` returned the wrong voters on ${node}. The voters other than ${node} are: ${list(found)}.`,
      expected: `the other voters are ${list(expected)}. The latest configuration of ${node} is ${index === 0 ? 'the one with which the cluster started' : `in entry ${index}`}.`,
      hint: 'Does `members` return the latest configuration in the log, even if it is not committed? Do you return its lists unchanged?',
    }),
    'not-changed': ({ node, change, member }: Change) => ({
      found: `The leader ${node} received a valid request to ${change} ${member}. Afterwards, ${member} is ${change === 'add' ? 'not' : 'still'} in its latest configuration.`,
      expected: `${node} appends a configuration ${change === 'add' ? 'with' : 'without'} ${member}, because no rule prevents this change.`,
      hint: 'Which of your conditions refuses this request? If none does, which lists do you pass to `propose`?',
    }),
    'others-changed': ({ node, member, others }: { node: string; member: string; others: readonly string[] }) => ({
      found: `${node} had to change only ${member}, but it also changed the membership of ${list(others)}.`,
      expected: 'a change of one node. Otherwise two majorities may have no node in common.',
      hint: 'Compare `voters` and `learners` before and after the change. How do you build the new lists?',
    }),
    'wrong-version': ({ node, found, expected }: { node: string; found: number | null; expected: number }) => ({
      found: `${node} appended new members ${found === null ? 'without a version' : `with version ${found}`}.`,
      expected: `${expected}, one more than before, so that outdated requests can be recognized.`,
      hint: 'Every change counts, also making a learner a voter. Which `version` do you pass to `propose`?',
    }),
    'second-change': ({ node, member }: { node: string; member: string }) => ({
      found: `${node} appended a change for ${member} before the previous change was committed.`,
      expected: 'the leader waits until the previous configuration is committed.',
      hint: 'Before each `propose`, compare the index of the latest configuration with `commitIndex`. Adding or removing a learner is a change too.',
    }),
    'outdated-change': ({ node, change, member, read, version }: Change & { read: number; version: number }) => ({
      found: `${node} accepted a request to ${change} ${member}. The request contains version ${read} of the members, but the current version is ${version}.`,
      expected: 'no change, because the members have changed since the client read them.',
      hint: 'A request can arrive again much later. Which number shows that the request belongs to an older configuration?',
      suspect: 'onChangeMembers',
    }),
    'needless-change': ({ node, change, member }: Change) => ({
      found: `${node} received a request to ${change} ${member}, which ${change === 'add' ? 'already belongs to the cluster' : 'does not belong to the cluster'}, but ${node} appended an entry.`,
      expected: 'no new entry, because the request changes nothing.',
      hint: 'An operator may repeat a command, or mistype a name. Does the cluster already have the members that the request asks for?',
      suspect: 'onChangeMembers',
    }),
    'last-voter-removed': ({ node }: { node: string }) => ({
      found: `${node} was the only voter, and it accepted its own removal.`,
      expected: 'the last voter stays. Without voters, no entry can be committed again.',
      hint: 'How many voters remain after this change? Learners do not count.',
      suspect: 'onChangeMembers',
    }),
    'follower-changes': ({ node }: { node: string }) => ({
      found: `${node} is a follower and changed its log when a client requested a new member.`,
      expected: 'no change, because only a leader appends entries.',
    }),
    'own-term-missing': ({ node, term }: { node: string; term: number }) => ({
      found: `${node} was elected in term ${term} and changed the members before an entry of this term was committed.`,
      expected: `the change waits until an entry of term ${term} is committed. An earlier leader may have left another change.`,
      hint: 'Before each `propose`, also for a learner: which term does the last committed entry have?',
      hintsOf: 'own-term-first',
    }),
    'votes-too-early': ({ node, member, stored, committed }: Values<'node' | 'member', 'stored' | 'committed'>) => ({
      found: `${node} made ${member} a voter. Since it was last added, ${member} has confirmed only ${stored} of the ${committed} committed entries.`,
      expected: `${member} receives the log as a learner until it has caught up. Otherwise, writes may have to wait for ${member}.`,
      hint: 'A new node starts as a learner with an empty log, even if it was a member before. Which index must its `matchIndex` reach before it may vote?',
    }),
    'never-votes': ({ node, member }: { node: string; member: string }) => ({
      found: `${member} stores the whole log of ${node}, but it did not move from \`learners\` to \`voters\`.`,
      expected: `a new configuration in which ${member} is a voter.`,
      hint: '`onLearnerProgress` is called with each reply of a learner. Which condition is still false?',
      suspect: 'onLearnerProgress',
    }),
    'not-sent': ({ node, member }: { node: string; member: string }) => ({
      found: `The heartbeat timer of ${node} fired, but ${node} sent no AppendEntries message to the learner ${member}.`,
      expected: 'learners receive the log like all others.',
      hint: 'Does `logReceivers` return every learner? `membersAt` also finds the learners in a snapshot.',
      suspect: 'logReceivers',
    }),
    'wrong-majority': ({ voters, learners, stored, found, expected, length }: WrongMajority) => ({
      found: `The voters store the log up to ${list(voters.map((name) => `entry ${name === 'n1' ? length : (stored[name] ?? 0)} (${name})`))}.${voters.includes('n1') ? '' : ' The leader n1 is not a voter.'}${learners.length > 0 ? ` The learners are ${list(learners)}.` : ''} \`majorityIndex\` returned ${found}.`,
      expected: `${expected}. This is the last entry that more than half of the voters store (at least ${Math.floor(voters.length / 2) + 1} of ${voters.length}).`,
      suspect: 'majorityIndex',
    }),
    'steps-down-too-early': ({ node }: { node: string }) => ({
      found: `${node} leads and appended its own removal. It stepped down before the entry was committed.`,
      expected: `${node} stays the leader until the entry is committed, because another node may not have the entry yet.`,
      hint: 'Which line changes `state.role`? The leader must continue until a majority of the remaining voters stores the entry.',
    }),
    'stays-leader': ({ node, role }: { node: string; role: string }) => ({
      found: `The removal of ${node} is committed, but ${node} ${role === 'follower' ? 'names itself as the leader' : role === 'leader' ? 'is still the leader' : 'is a candidate'}.`,
      expected: 'a follower that knows no leader, so that the voters elect a new one.',
      hint: 'In `onMembersCommitted`, is this leader among the voters? Which role does it have afterwards?',
      suspect: 'onMembersCommitted',
    }),
    'step-down-changes-vote': ({ node }: { node: string }) => ({
      found: `${node} changed \`currentTerm\` or \`votedFor\` when it stepped down.`,
      expected: 'the same term and the same vote, because no new election has begun.',
      hint: 'Which fields besides `role` does your `onMembersCommitted` change?',
      suspect: 'onMembersCommitted',
    }),
    'voter-steps-down': ({ node, member }: { node: string; member: string }) => ({
      found: `The removal of ${member} was committed, and the leader ${node} stepped down.`,
      expected: `${node} continues to lead, because it is still a voter.`,
      hint: 'In `onMembersCommitted`, is this leader among the voters? Which role does it have afterwards?',
      suspect: 'onMembersCommitted',
    }),
    'non-voter-stands': ({ node, kind }: { node: string; kind: 'removed' | 'learner' }) => ({
      found: `${node} ${kind === 'removed' ? 'is not a member' : 'is a learner'}, and it started an election when its timer fired.`,
      expected: 'no election. Only a voter starts one, or a former voter whose removal is not committed yet.',
      hint: 'A learner and a removed node have election timers too. What may happen when they fire?',
      suspect: 'canStartElection',
    }),
    'voter-does-not-stand': ({ node }: { node: string }) => ({
      found: `${node} is a voter, its election timer fired, and it did not start an election.`,
      expected: 'every voter can start an election. Otherwise the cluster stays without a leader.',
      hint: 'Why does `canStartElection` return false here? Every voter of the latest configuration may start an election, even before this configuration is committed.',
      suspect: 'canStartElection',
    }),
    'removal-stops-elections': ({ node }: { node: string }) => ({
      found: `The log of ${node} contains an entry that removes ${node} from the voters. This entry is not committed. The election timer fired, and ${node} started no election.`,
      expected: `${node} starts an election. Until its removal is committed, ${node} may be the only node that can win.`,
      hint: 'Is the latest configuration committed? If not, was this node a voter just before that entry?',
      suspect: 'canStartElection',
    }),
    disturbed: ({ node, role, term }: { node: string; role: 'leader' | 'follower'; term: number }) => ({
      found: `${role === 'leader' ? `${node} is the leader.` : `${node} received a heartbeat less than \`electionTimeout.min\` ago.`} A vote request of term ${term} arrived, and ${node} accepted the newer term.`,
      expected: 'the node ignores the whole request, including its term, because the cluster has a leader.',
      hint: 'A leader, and a follower with a recent heartbeat, ignore every candidate. What does `ignoresVoteRequest` return for each?',
      suspect: 'ignoresVoteRequest',
    }),
    'ignores-every-request': ({ node, silence }: { node: string; silence: number }) => ({
      found: `${node} ${silence === 0 ? 'has never received a heartbeat' : `has received no heartbeat for ${silence} ms`}. Then a candidate with an up-to-date log requested a vote. ${node} ignored this request.`,
      expected: `${node} grants its vote, because the cluster needs a new leader.`,
      hint: 'Why does `ignoresVoteRequest` return true here? On a node that does not lead, only a heartbeat within the last `electionTimeout.min` is a reason.',
      suspect: 'ignoresVoteRequest',
    }),
    'removal-not-sent': ({ node, member }: { node: string; member: string }) => ({
      found: `${member} has not confirmed the entry that removes it. The heartbeat timer of ${node} fired, but ${node} sent nothing to ${member}.`,
      expected: `${member} receives the log up to this entry. Otherwise, ${member} does not know that it was removed.`,
      hint: 'Which nodes besides the learners still need a part of the log? `formerMembers` returns them.',
      suspect: 'logReceivers',
    }),
  },
} satisfies StageTexts;
