/**
 * The names of the consistency models from the strongest to the weakest, and a function that returns which ones a
 * history satisfies.
 */

import type { History } from './history.ts';
import { linearizable } from './linearizable/linearizable.ts';
import type { Model } from './models/model.ts';
import type { Budget, Verdict } from './verdict.ts';
import { causal } from './weaker/causal.ts';
import { sequential } from './weaker/sequential.ts';
import { session } from './weaker/sessions.ts';

export type Level = (typeof levels)[number];

/** A model implies all later ones, except that `causal-memory` and `causal-convergence` do not imply each other. */
export const levels = [
  'linearizable',
  'sequential',
  'causal-memory',
  'causal-convergence',
  'causal',
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
] as const;

export function check<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  level: Level,
  budget: Budget = {},
): Verdict {
  switch (level) {
    case 'linearizable':
      return linearizable(history, model, budget);
    case 'sequential':
      return sequential(history, model, budget);
    case 'causal-memory':
      return causal(history, model, { ...budget, level: 'CM' });
    case 'causal-convergence':
      return causal(history, model, { ...budget, level: 'CCv' });
    case 'causal':
      return causal(history, model, { ...budget, level: 'CC' });
    case 'read-your-writes':
      return session(history, model, 'read your writes', budget);
    case 'monotonic-reads':
      return session(history, model, 'monotonic reads', budget);
    case 'monotonic-writes':
      return session(history, model, 'monotonic writes', budget);
    case 'writes-follow-reads':
      return session(history, model, 'writes follow reads', budget);
    default:
      return level satisfies never;
  }
}
