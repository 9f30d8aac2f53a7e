/** Checks any protocol in an ordinary test. This file is the only public part of the explorer. */
import type { Shape } from '@weekend/protocol';
import { formatShortRun } from '@weekend/trace-view/text';
import { messageOf } from './call-handler.ts';
import { explore } from './explore.ts';
import { defaultBudget, type ExploreOptions, type Invariant, type TurnObservation } from './options.ts';

export type { Injection, Invariant, TurnObservation } from './options.ts';

export interface CheckOptions<S extends Shape, Past extends object = object>
  extends Pick<ExploreOptions<S, Past>, 'nodes' | 'injections' | 'crashes' | 'past' | 'invariants'> {
  /** At least one run must reach each goal. Without a goal, a protocol that does nothing passes. */
  goals?: readonly Goal<S, Past>[];
  /** The search stops after `states` states (default: 1,500). Then `runs` random runs follow (default: 1,000). */
  budget?: { states?: number; runs?: number };
}

export interface Goal<S extends Shape, Past extends object = object> {
  name: string;
  /** Called after each handler call, like an invariant. */
  isReached(seen: TurnObservation<S>, past: Readonly<Past>): boolean;
}

export interface CheckResult {
  /**
   * `every state`: the search has tried all orders of the given messages and crashes, with `world.now` at 0.
   * `a sample`: it has stopped at its budget, so a rare mistake can remain.
   */
  checked: 'every state' | 'a sample';
  states: number;
  runs: number;
}

/** Throws an error with a short run if an invariant breaks or throws, or a handler throws. Also throws if no run reaches a goal. */
export function checkProtocol<S extends Shape, Past extends object = object>(
  options: CheckOptions<S, Past>,
): CheckResult {
  const unreached = new Set(options.goals);
  const watchGoals: Invariant<S, Past> = {
    name: 'goals',
    check(seen, past) {
      for (const goal of unreached) if (goal.isReached(seen, past)) unreached.delete(goal);
      return undefined;
    },
  };
  const errors = new Map<string, unknown>();
  const invariants = [...(options.invariants ?? []), watchGoals].map((each) => catchErrors(each, errors));
  const budget = { ...defaultBudget, ...options.budget };
  const verdict = explore({ ...options, budget, invariants });
  if ('run' in verdict) {
    const title = `${verdict.kind === 'violated' ? verdict.rule : verdict.node}: ${verdict.message}`;
    const cause = 'error' in verdict ? verdict.error : errors.get(verdict.message);
    throw new Error([title, ...formatShortRun(verdict.run.trace)].join('\n'), cause ? { cause } : {});
  }
  const checked = verdict.kind === 'exhausted' ? 'every state' : 'a sample';
  const [goal] = unreached;
  if (goal) throw new Error(`No checked run reaches the goal "${goal.name}". Checked: ${checked}.`);
  return { checked, states: verdict.states, runs: budget.runs };
}

/** Returns an invariant that breaks if `check` throws, as a failed `expect` does. Stores each error under its message. */
const catchErrors = <S extends Shape, Past extends object>(
  { name, check }: Invariant<S, Past>,
  errors: Map<string, unknown>,
): Invariant<S, Past> => ({
  name,
  check(seen, past) {
    try {
      return check(seen, past);
    } catch (error) {
      errors.set(messageOf(error), error);
      return messageOf(error);
    }
  },
});
