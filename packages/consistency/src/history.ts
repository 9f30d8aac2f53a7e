/** The history of one register: the clients' operations with their times and results. The register starts with null. */

export type History = readonly Operation[];

/**
 * All times come from one clock. An operation precedes another if it completed before the other was called. With equal times, the
 * two overlap.
 */
export interface Operation {
  /**
   * The client. It runs one operation at a time. After an operation with the outcome `info`, the client's name is not used again.
   */
  process: number | string;
  /** What the client has requested. */
  input: RegisterInput;
  /** The time at which the client called the operation. */
  call: number;
  /** How the operation ended. */
  completion: /** The operation took effect between `call` and `at`, and returned `output`. */
    | {
        kind: 'ok';
        /** The time at which the client received the result. */
        at: number;
        /** The value of a read, whether a `cas` succeeded, or null for a write. */
        output: string | number | boolean | null;
      }
    /** The operation did not take effect. */
    | { kind: 'fail' }
    /** Unknown: the operation took effect at any time after its call, or never. */
    | { kind: 'info' };
}

export type RegisterInput =
  | { kind: 'read' }
  | {
      kind: 'write';
      /** The new value of the register. */
      value: string | number;
    }
  /** Compare and set: writes `to` if the register contains `from`. */
  | {
      kind: 'cas';
      /** The expected value. */
      from: string | number | null;
      /** The new value. */
      to: string | number;
    };

/** The consistency models, the strongest first. */
export type ConsistencyModel = 'linearizable' | 'sequential' | 'causal' | 'eventual';
