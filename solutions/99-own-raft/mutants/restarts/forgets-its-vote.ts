/** Does not restore its vote after a restart, so it can vote twice in a term. */
import { type Functions, withoutSaved } from '../../mutant-helpers.ts';

export const ownRaft: Functions = withoutSaved('votedFor');
