/** The result of a checker, and the limits of its work. */
import { texts } from './texts/texts.ts';

export type Verdict = Ok | Illegal | Unknown;

/** The history is allowed. */
export interface Ok {
  readonly kind: 'ok';
  readonly steps: number;
}

/** The history is not allowed, independent of the operations with unknown outcome. */
export interface Illegal {
  readonly kind: 'illegal';
  readonly steps: number;
  /** The proof. It is computed at the first access, because making it small takes longer than the verdict. */
  readonly evidence: Evidence;
}

/** The checker could not decide. This does not mean that the history is allowed. */
export interface Unknown {
  readonly kind: 'unknown';
  readonly steps: number;
  /** The limit that was reached. `data`: the checker does not support these operations, or their file is ambiguous. */
  readonly ranOut: 'steps' | 'memory' | 'data';
  readonly words: string;
}

export interface Evidence {
  /** The name of the violated rule, for example `linearizability` or `WriteCORead`. */
  readonly rule: string;
  /** The positions of the operations that prove the violation, in a readable order. */
  readonly operations: readonly number[];
  readonly words: string;
}

/**
 * The limits of a check. They are steps and bytes instead of seconds, so equal histories get equal verdicts on every
 * machine.
 */
export interface Budget {
  /**
   * The maximum number of operations tried and configurations compared. Ten million take a few seconds. Default: 50
   * million.
   */
  readonly steps?: number;
  /** The approximate maximum memory of a search. Default: 1 GiB. */
  readonly bytes?: number;
}

export type Limit = Required<Budget>;

export function limitOf(budget: Budget): Limit {
  return { steps: budget.steps ?? 50_000_000, bytes: budget.bytes ?? 2 ** 30 };
}

export function ok(steps: number): Ok {
  return { kind: 'ok', steps };
}

export function illegal(steps: number, findEvidence: () => Evidence): Illegal {
  let found: Evidence | undefined;
  return {
    kind: 'illegal',
    steps,
    get evidence() {
      found ??= findEvidence();
      return found;
    },
  };
}

export function budgetExceeded(what: 'steps' | 'memory', steps: number, limit: Limit): Unknown {
  const words = what === 'steps' ? texts.noSteps(steps, limit.steps) : texts.noMemory(steps, limit.bytes);
  return { kind: 'unknown', steps, ranOut: what, words };
}

export function notApplicable(words: string): Unknown {
  return { kind: 'unknown', steps: 0, ranOut: 'data', words };
}
