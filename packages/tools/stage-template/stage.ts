/** Defines stage NN: what a student's file contains, and the points of each milestone. */
import type { StageDefinition } from '../../grading/src/stage-definition.ts';
import type { Functions } from './solution.ts';
import { en } from './texts.ts';

export const myStage = {
  folder: '00-my-stage',
  imports: ['@weekend/protocol'],
  handlers: ['start', 'onMessage', 'onTimer'],
  // Delete the next line if the stage has no simulated nodes.
  hasNodeHandlers: true,
  points: { replies: 50, retries: 50 },
  // If a step adds no function, name the mistake that it fixes: `beforeStep: { MILESTONE: 'MISTAKE' }`.
  texts: { en },
  loadTests: async () => (await import('./suite.ts')).tests,
} satisfies StageDefinition<Functions, typeof en>;
