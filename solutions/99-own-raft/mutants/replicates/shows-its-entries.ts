/** `inspect` returns the entries of the log instead of their requests. */
import { type Functions, reference } from '../../mutant-helpers.ts';

export const ownRaft: Functions = {
  ...reference,
  inspect: (state) => ({ ...reference.inspect(state), log: state.log as never }),
};
