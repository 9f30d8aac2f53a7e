/** Does not restore its term after a restart. */
import { type Functions, withoutSaved } from '../../mutant-helpers.ts';

export const ownRaft: Functions = withoutSaved('currentTerm');
