/** Copies the members from the previous snapshot. */
import { changeRequest } from '../../mutant-helpers.ts';

export const snapshots = changeRequest(({ members }, { snapshot }) => ({ members: snapshot?.members ?? members }));
