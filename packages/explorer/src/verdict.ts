/** The results of a search. If the budget was used up, the result proves nothing. */
import type { Address, Shape, Trace } from '@weekend/protocol';

/** `exhausted`: every reachable state was checked. `budget-spent`: some states were not checked. */
export type Verdict<S extends Shape> = { states: number } & ({ kind: 'exhausted' | 'budget-spent' } | Found<S>);

/** A problem, and a run that shows it: a shortest one of the search, or a shortened random one. */
export type Found<S extends Shape> =
  | { kind: 'violated'; rule: string; message: string; run: Run<S> }
  /** A handler threw `error`, or requested something impossible. */
  | { kind: 'threw'; node: Address; message: string; error: unknown; run: Run<S> }
  /** A handler breaks a rule that a search depends on, for example because it is not deterministic. */
  | { kind: 'broken-contract'; node: Address; message: string; error: unknown; run: Run<S> };

export interface Run<S extends Shape> {
  /** The number of events, including losses and duplications. */
  steps: number;
  /** The run in the simulator's format. In a run of the search, `at` counts steps, not time. */
  trace: Trace<S>;
}
