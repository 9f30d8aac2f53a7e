/** Does not restore its log after a restart. */
import { type Functions, withoutSaved } from '../../mutant-helpers.ts';

export const ownRaft: Functions = withoutSaved('log');
