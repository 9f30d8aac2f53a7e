/** Stage 01: concurrency, on one thread and on many. */
import type { Concurrency } from '@weekend/concurrency';
import type { StageDefinition } from '../../stage-definition.ts';
import { en } from './texts/en.ts';
import { ja } from './texts/ja.ts';

export const concurrency = {
  folder: '01-concurrency',
  imports: ['@weekend/concurrency', '@weekend/protocol'],
  async: true,
  handlers: [
    'oneAfterAnother',
    'allAtOnce',
    'atMost',
    'longLoop',
    'future',
    'incrementUnsafely',
    'incrementSafely',
    'mutex',
    'channel',
    'transfer',
    'countPrimes',
    'countPrimesOn',
    'addUnsafely',
    'addSafely',
    'speedUp',
  ],
  points: {
    'one-after-another': 10,
    'at-most': 12,
    'long-loop': 8,
    future: 10,
    'lost-update': 8,
    mutex: 14,
    channel: 12,
    'two-locks': 8,
    workers: 8,
    'shared-counter': 6,
    amdahl: 4,
  },
  mainPath: {
    milestones: ['one-after-another', 'lost-update'],
    handlers: ['oneAfterAnother', 'allAtOnce', 'incrementUnsafely', 'incrementSafely'],
  },
  texts: { en, ja },
  loadTests: async () => (await import('./suite.ts')).tests,
} satisfies StageDefinition<Concurrency, typeof en>;
