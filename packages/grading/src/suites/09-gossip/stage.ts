/** Stage 09: gossip membership (SWIM). */
import type { Membership } from '@weekend/gossip';
import type { StageDefinition } from '../../stage-definition.ts';
import { en } from './texts/en.ts';
import { ja } from './texts/ja.ts';

export const gossip = {
  folder: '09-gossip',
  imports: ['@weekend/gossip', '@weekend/protocol'],
  hasNodeHandlers: true,
  runsInCluster: true,
  handlers: [
    'onProbe',
    'onProbeTimeout',
    'onPing',
    'onAck',
    'onIndirectPing',
    'onUpdate',
    'onSuspicionTimeout',
    'selectUpdates',
    'onEvent',
    'onLeave',
  ],
  points: {
    'ping-and-ack': 15,
    'indirect-ping': 15,
    'round-robin': 10,
    precedence: 15,
    refutation: 15,
    dissemination: 15,
    'events-and-leave': 10,
    'random-faults': 5,
    lifeguard: 0,
  },
  beforeStep: { 'round-robin': 'left-out', refutation: 'not-refuted' },
  laterParts: { lifeguard: { 'suspect-not-told': 'selectUpdates', 'more-accusers-change-nothing': 'onUpdate' } },
  texts: { en, ja },
  loadTests: async () => (await import('./suite.ts')).tests,
} satisfies StageDefinition<Membership, typeof en>;
