/** Stage 02: consistency models, from eventual to linearizable. */
import type { Consistency } from '@weekend/consistency';
import type { StageDefinition } from '../../stage-definition.ts';
import { en } from './texts/en.ts';
import { ja } from './texts/ja.ts';

export const consistency = {
  folder: '02-consistency',
  imports: ['@weekend/consistency', '@weekend/protocol'],
  hasNodeHandlers: true,
  handlers: [
    'newest',
    'onEventualGet',
    'onEventualPut',
    'onGossipTimer',
    'onGossip',
    'compareClocks',
    'mergeClocks',
    'onCausalGet',
    'onCausalPut',
    'onUpdate',
    'onSequentialGet',
    'onSequentialPut',
    'onForward',
    'onOrdered',
    'onPrimaryGet',
    'onPrimaryPut',
    'onReplicate',
    'onReplicated',
    'onView',
    'strongestModel',
    'isLinearizable',
  ],
  points: {
    'newest-version': 7,
    'gossip-converges': 12,
    'vector-clocks': 7,
    'causal-delivery': 12,
    'session-guarantees': 12,
    'one-order': 11,
    'local-reads': 6,
    'through-the-primary': 12,
    'strongest-model': 9,
    'is-linearizable': 12,
  },
  mainPath: {
    milestones: ['newest-version', 'gossip-converges'],
    handlers: ['newest', 'onEventualGet', 'onEventualPut', 'onGossipTimer', 'onGossip'],
  },
  laterParts: { 'session-guarantees': { 'after-incomplete': 'state.waiting' } },
  texts: { en, ja },
  loadTests: async () => (await import('./suite.ts')).tests,
} satisfies StageDefinition<Consistency, typeof en>;
