/**
 * All texts of stage 08 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */

import type { StageTexts } from '../../../texts/texts.ts';
import { clients } from '../../05-kv-store/texts/clients.en.ts';
import { store } from '../../05-kv-store/texts/store.en.ts';
import { raftMistakes } from '../../raft/texts/en.ts';
import { events } from './events.en.ts';
import { mistakes } from './mistakes.en.ts';

export const en = {
  title: 'Membership changes',
  milestones: {
    'current-members': {
      title: 'A node uses the latest configuration in its log',
      rule: 'Raft dissertation §4.1',
      hints: [
        'A configuration is in the log, but not committed yet. Does the node already use it? And what if a new leader overwrites it?',
        'The log as it is now decides. A node uses a configuration as soon as it has the entry, and stops using it if a new leader overwrites the entry.',
        'Call `membersAt` without its second argument each time, so that it also considers entries that are not committed.',
      ],
    },
    'one-at-a-time': {
      title: 'A leader accepts one change at a time',
      rule: 'Raft dissertation §4.1, Figure 4.3',
      hints: [
        'Two changes are in the log, and neither is committed. Which majorities are possible then?',
        'A leader waits for the commit of the previous change. It also ignores a request that is outdated, changes nothing, or leaves no voter.',
        'Act only as the leader, if the index of the latest configuration is at most `commitIndex`, and the request has the current `version`. Add an unknown node as a learner. Remove a member from both lists, unless no voter would remain. Propose new lists, with `version + 1`.',
      ],
    },
    'own-term-first': {
      title: 'A new leader commits an entry of its own term before it changes members',
      rule: 'Raft single-server membership changes, correction of 2015',
      hints: [
        'An earlier leader may have sent its own change to only a few nodes. What can go wrong if the next leader starts another one?',
        'Once an entry of the new term is committed, a node without this entry cannot win a higher term. The unknown change is then harmless.',
        'Before each `propose`, also check that the entry at `commitIndex` has the term `currentTerm`. If it does not, change nothing.',
      ],
    },
    'learners-first': {
      title: 'A new node receives the log before it votes',
      rule: 'Raft dissertation §4.2.1',
      hints: [
        'Suppose that a new node with an empty log counts for the majority. How long do clients have to wait for their writes?',
        'A learner receives the log, but counts for no majority. Which handler decides which nodes receive the log?',
        'Return the learners from `logReceivers`. When `matchIndex` has reached `commitIndex`, and a change is allowed, propose `version + 1` with the node moved from `learners` to `voters`.',
      ],
    },
    'majority-of-voters': {
      title: 'Only voters count for a commit',
      rule: 'Raft dissertation §4.1, §4.2.2',
      hints: [
        'List the voters, and the last entry that each of them stores. Up to which index have more than half of them stored the log?',
        'The leader stores its whole log. Does the leader always count for the majority?',
        'List the last index of each voter, and include the leader only if it is a voter. Sort the numbers from high to low, and read the position `Math.floor(voters.length / 2)`.',
      ],
    },
    'removed-leader': {
      title: 'A removed leader steps down when its removal is committed',
      rule: 'Raft dissertation §4.2.2',
      hints: [
        'The entry that removes the leader must reach the other nodes. Which node sends it?',
        'The leader must lead until its removal is committed. If it restarts before that, it may be the only node that can win an election.',
        'Make the leader a follower with `leader: null` when the committed voters do not include it, and keep its term and vote. Let a node start an election only if it is a voter, or if its removal as a voter is not committed yet.',
      ],
    },
    'disruptive-servers': {
      title: 'Removed nodes do not disturb the cluster',
      rule: 'Raft dissertation §4.2.3',
      hints: [
        'A node that has missed its own removal receives no heartbeats. It starts one election after another, each in a newer term. What do the others do with its requests?',
        'Shortly after a heartbeat, the leader probably still works, so the node ignores a vote request. No election timer is shorter than `electionTimeout.min`.',
        'Add `formerMembers(state)` to `logReceivers`. Ignore a vote request if the node is the leader, or if `state.lastContact` is not `null` and less than `electionTimeout.min` ago. In all other cases, return `false`.',
      ],
    },
    'random-faults': {
      title: 'In the random runs, clients see one correct store while members change',
      rule: 'Raft Figure 3; dissertation, chapter 4',
      hints: [
        'Read the events from the end. Which voters did each leader count for its majority?',
        'Find two majorities that have no node in common. Which change made that possible?',
        'Replay the seed with `--steps`, and compare `configurations` of the nodes.',
      ],
    },
  },
  mistakes: { ...raftMistakes, ...clients, ...store, ...mistakes },
  events,
} satisfies StageTexts;
