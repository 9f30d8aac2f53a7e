/** Begins a change only while its whole log is committed. This is safe, but ordinary writes delay the change. */
import { lastIndex, type Membership } from '@weekend/raft';
import { membership as reference } from '../membership.ts';

export const membership: Membership = {
  ...reference,
  onChangeMembers(state, from, message, world, propose) {
    if (lastIndex(state.log) <= state.commitIndex) reference.onChangeMembers(state, from, message, world, propose);
  },
};
