/** Has a `Set` in its state, which is not plain data. */
import { type Functions, reference } from '../../mutant-helpers.ts';

export const ownRaft: Functions = {
  ...reference,
  start: (...args) => Object.assign(reference.start(...args), { seen: new Set() }),
};
