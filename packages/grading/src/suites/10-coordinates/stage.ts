/** Stage 10: network coordinates (Vivaldi 2004), with the constants of HashiCorp's Serf. */
import type { Coordinates } from '@weekend/gossip';
import type { StageDefinition } from '../../stage-definition.ts';
import { en } from './texts/en.ts';
import { ja } from './texts/ja.ts';

export const coordinates = {
  folder: '10-coordinates',
  imports: ['@weekend/gossip', '@weekend/protocol'],
  runsInCluster: true,
  handlers: ['distance', 'applyForce', 'onRoundTrip'],
  points: {
    distance: 10,
    spring: 15,
    'random-direction': 10,
    height: 10,
    confidence: 15,
    'invalid-data': 10,
    'latency-filter': 10,
    adjustment: 10,
    'cloud-regions': 10,
  },
  beforeStep: {
    'random-direction': 'not-a-coordinate',
    'invalid-data': 'invalid-stored',
    'latency-filter': 'wrong-median',
    adjustment: 'wrong-adjustment',
  },
  texts: { en, ja },
  loadTests: async () => (await import('./suite.ts')).tests,
} satisfies StageDefinition<Coordinates, typeof en>;
