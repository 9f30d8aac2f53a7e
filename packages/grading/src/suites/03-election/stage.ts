/**
 * Stage 03: leader election (Raft §5.1, §5.2, §5.4.1).
 *
 * This definition has what the commands must know about the stage without loading its tests. A milestone's id connects its points
 * here with its test in `suite.ts`, its texts and its mutants. It gives all its points or none, and the points add up to 100.
 * For example, a file that passes only `newer-term` and `stand-for-election` gets 20. A milestone with 0 points is optional.
 */
import type { Election } from '@weekend/raft';
import type { StageDefinition } from '../../stage-definition.ts';
import { en } from './texts/en.ts';
import { ja } from './texts/ja.ts';

export const election = {
  folder: '03-election',
  imports: ['@weekend/protocol', '@weekend/raft'],
  hasNodeHandlers: true,
  runsInCluster: true,
  handlers: ['onNewerTerm', 'onElectionTimeout', 'onRequestVote', 'onRequestVoteReply', 'onLeaderHeard'],
  points: {
    'newer-term': 10,
    'stand-for-election': 10,
    'one-vote-a-term': 15,
    'up-to-date-log': 10,
    majority: 15,
    'yields-to-the-leader': 10,
    'election-timer': 10,
    'survives-crashes': 10,
    'elects-and-stays': 5,
    'random-faults': 5,
    'pre-vote': 0,
  },
  notInReference: ['pre-vote'],
  oldIds: { storms: 'random-faults' },
  beforeStep: { 'up-to-date-log': 'vote-granted' },
  laterParts: { 'pre-vote': { onPreVoteReply: 'onPreVoteReply', 'pre-vote-changed-state': 'onElectionTimeout' } },
  texts: { en, ja },
  loadTests: async () => (await import('./suite.ts')).tests,
} satisfies StageDefinition<Election, typeof en>;
