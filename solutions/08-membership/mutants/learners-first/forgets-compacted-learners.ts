/** Searches only the entries for learners, and not the snapshot. */
import { formerMembers, type Membership } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  logReceivers(state) {
    const configurations = state.log.flatMap(({ command }) => (command.kind === 'no-op' && command.members) || []);
    return [...(configurations.at(-1)?.learners ?? []), ...formerMembers(state)];
  },
};
