/** A model: describes how a correct object behaves when one client at a time uses it. */
import type { Operation } from '../history.ts';

export interface Model<State, Input, Output> {
  /** The name of the model in verdicts, such as `register` or `key-value store`. */
  readonly name: string;

  /** States, inputs and outputs are plain data. `undefined` is not a state. */
  readonly initial: State;

  /**
   * Returns the state after `input` if an object in `state` may return `output`, otherwise `undefined`. An `output` of
   * `undefined` is unknown, so every output is allowed. Must be pure: it does not change `state`, and equal arguments
   * give equal results.
   */
  step(state: State, input: Input, output: Output | undefined): State | undefined;

  /**
   * Returns the part to which an operation belongs, such as the key in a store. Parts are independent and have separate
   * states.
   */
  partition?(input: Input): string;

  /** Returns true if an operation with this `output` never changes a state. A wrong `true` causes wrong verdicts. */
  readOnly?(input: Input, output: Output | undefined): boolean;

  /**
   * Returns the operation as a plain read or write of one value, or `undefined` if it is something else. Reads before
   * any write return `initial`. The causal and session checkers need this function.
   */
  access?(input: Input, output: Output | undefined): Access | undefined;

  /**
   * Makes a search faster if the state grows in small steps until an operation replaces it, such as a text with
   * appends.
   */
  readonly growth?: Growth<State, Input, Output>;

  /** Describes an operation: `write 3`, `read → 3`. */
  describe?(input: Input, output: Output | undefined): string;

  /**
   * Describes when an operation happened: `lines 3 to 4`. If it is missing or returns `undefined`, the times are shown
   * as numbers.
   */
  describeTime?(operation: Operation<Input, Output>): string | undefined;
}

/** Lets a search detect early that a read can no longer succeed. */
export interface Growth<State, Input, Output> {
  /**
   * Returns the state that `input` sets, independent of the state before. Returns `undefined` if `input` only extends
   * the state.
   */
  sets(input: Input): State | undefined;

  /**
   * Returns whether the read `input` can return `output` in `state`, or after further operations have extended `state`.
   */
  mayYetAnswer(state: State, input: Input, output: Output): boolean;
}

export interface Access {
  readonly kind: 'read' | 'write';
  /** The name of the register, or the empty string if there is only one. */
  readonly key: string;
  readonly value: unknown;
}
