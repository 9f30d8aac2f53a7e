/**
 * The stages that a random run needs besides the graded one: the reference solutions, unless `--lineup` names other
 * files. They are the same for all runs in a process.
 */
import type { Stages } from '@weekend/raft';

export type OtherStages = Partial<Pick<Stages, 'election' | 'replication' | 'keyValue'>>;

let seated: OtherStages = {};

/** Sets the other stages for all later runs. */
export function setOtherStages(others: OtherStages): void {
  seated = others;
}

export const otherStages = (): OtherStages => seated;
