/** Stage 08: membership changes (Raft §6; dissertation, chapter 4). */
import type { Membership } from '@weekend/raft';
import type { StageDefinition } from '../../stage-definition.ts';
import { en } from './texts/en.ts';
import { ja } from './texts/ja.ts';

export const membership = {
  folder: '08-membership',
  imports: ['@weekend/protocol', '@weekend/raft'],
  hasNodeHandlers: true,
  runsInCluster: true,
  runsWith: ['election', 'log-replication', 'kv-store'],
  handlers: [
    'members',
    'onChangeMembers',
    'logReceivers',
    'onLearnerProgress',
    'majorityIndex',
    'onMembersCommitted',
    'canStartElection',
    'ignoresVoteRequest',
  ],
  points: {
    'current-members': 15,
    'one-at-a-time': 15,
    'own-term-first': 10,
    'learners-first': 15,
    'majority-of-voters': 15,
    'removed-leader': 10,
    'disruptive-servers': 15,
    'random-faults': 5,
  },
  beforeStep: { 'own-term-first': 'own-term-missing' },
  texts: { en, ja },
  loadTests: async () => (await import('./suite.ts')).tests,
} satisfies StageDefinition<Membership, typeof en>;
