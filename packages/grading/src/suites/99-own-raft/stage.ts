/** Defines stage 99: what a student's file contains, and the points of each milestone. */

import type { Functions } from '../../../../../solutions/99-own-raft/own-raft.ts';
import type { StageDefinition } from '../../stage-definition.ts';
import { en } from './texts/en.ts';
import { ja } from './texts/ja.ts';

export const ownRaft = {
  folder: '99-own-raft',
  imports: ['@weekend/protocol'],
  handlers: ['start', 'onMessage', 'onTimer', 'inspect'],
  hasNodeHandlers: true,
  hasOwnDesign: true,
  points: { elects: 20, replicates: 20, failover: 15, restarts: 15, partitions: 20, once: 10, frugal: 0, compacts: 0 },
  notInReference: ['compacts'],
  beforeStep: {
    replicates: 'no-answer',
    failover: 'leader-without-commit',
    restarts: 'term-decreased',
    once: 'applied-twice',
    frugal: 'slow-writes',
  },
  minutesPerStep: 180,
  texts: { en, ja },
  loadTests: async () => (await import('./suite.ts')).tests,
} satisfies StageDefinition<Functions, typeof en>;
