/** Stage 06: the durable log on an ordered store. */
import type { LogStore } from '@weekend/log-store';
import type { StageDefinition } from '../../stage-definition.ts';
import { en } from './texts/en.ts';
import { ja } from './texts/ja.ts';

export const logStore = {
  folder: '06-log-store',
  imports: ['@weekend/log-store', '@weekend/protocol'],
  runsInCluster: true,
  async: true,
  handlers: ['open'],
  points: {
    'save-and-restore': 10,
    'list-tails': 10,
    durable: 10,
    'save-order': 8,
    'group-commit': 10,
    close: 4,
    'all-or-nothing': 10,
    'torn-tail': 10,
    'damaged-middle': 8,
    'disk-full': 8,
    'large-log': 6,
    'crash-again': 6,
  },
  oldIds: { tails: 'list-tails', order: 'save-order' },
  beforeStep: {
    durable: 'resolved-save-lost',
    'group-commit': 'too-many-syncs',
    close: 'saved-after-close',
    'torn-tail': 'invalid-value-used',
    'damaged-middle': 'damage-accepted',
    'crash-again': 'opened-data-changed',
  },
  texts: { en, ja },
  loadTests: async () => (await import('./suite.ts')).tests,
} satisfies StageDefinition<LogStore, typeof en>;
