/** Stage 05: the key-value store (Raft §8). */
import type { KeyValue } from '@weekend/raft';
import type { StageDefinition } from '../../stage-definition.ts';
import { points } from './milestones/points.ts';
import { en } from './texts/en.ts';
import { ja } from './texts/ja.ts';

export const kvStore = {
  folder: '05-kv-store',
  imports: ['@weekend/protocol', '@weekend/raft'],
  hasNodeHandlers: true,
  runsInCluster: true,
  runsWith: ['election', 'log-replication'],
  handlers: [
    'onRequest',
    'apply',
    'onElected',
    'onDeposed',
    'onConfirmLeader',
    'onConfirmLeaderReply',
    'onConfirmTimeout',
  ],
  points,
  oldIds: { 'one-machine': 'same-state-machine', 'once-and-for-all': 'exactly-once' },
  mainPath: {
    milestones: [
      'stale-reads',
      'answered-when-applied',
      'exactly-once',
      'same-state-machine',
      'new-leader-reads',
      'leadership-lost',
      'confirmed-reads',
      'histories',
      'five-nodes',
    ],
    handlers: ['onRequest', 'apply', 'onElected', 'onDeposed'],
  },
  beforeStep: { 'answered-when-applied': 'no-reply', 'exactly-once': 'repetition-executed' },
  laterParts: { 'new-leader-reads': { 'outdated-value': 'state.kv.reads' } },
  texts: { en, ja },
  loadTests: async () => (await import('./suite.ts')).tests,
} satisfies StageDefinition<KeyValue, typeof en>;
