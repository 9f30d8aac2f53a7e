/** Stage 12: scheduling, from one machine's score to Sparrow's late binding. */
import type { Scheduling } from '@weekend/scheduling';
import type { StageDefinition } from '../../stage-definition.ts';
import { en } from './texts/en.ts';
import { ja } from './texts/ja.ts';

export const scheduling = {
  folder: '12-scheduling',
  imports: ['@weekend/protocol', '@weekend/scheduling'],
  handlers: ['fits', 'score', 'select', 'schedule', 'finish', 'commit', 'preempt', 'probe', 'place', 'nextTask'],
  points: {
    'bin-packing': 15,
    affinity: 10,
    'few-candidates': 10,
    'one-pass': 15,
    'optimistic-commit': 15,
    preemption: 10,
    'batch-sampling': 15,
    'late-binding': 10,
  },
  mainPath: {
    milestones: ['bin-packing', 'affinity', 'few-candidates', 'one-pass', 'optimistic-commit'],
    handlers: ['fits', 'score', 'select', 'schedule', 'finish', 'commit'],
  },
  beforeStep: { affinity: 'wrong-score' },
  texts: { en, ja },
  loadTests: async () => (await import('./suite.ts')).tests,
} satisfies StageDefinition<Scheduling, typeof en>;
