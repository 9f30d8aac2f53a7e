/** Returns the result of `membersAt` instead of its field `members`. */
import { type Membership, membersAt } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = { ...reference, members: (state) => membersAt(state) as never };
