/** Writing an empty value keeps the old one, because an empty text is falsy. */
import { sorted } from '@weekend/raft';
import { changeWrites } from '../../mutant-helpers.ts';

export const kvStore = changeWrites((write, { pairs }) =>
  write.kind === 'put' ? { ...write, value: write.value || (sorted.find(pairs, write.key)?.value ?? '') } : write,
);
