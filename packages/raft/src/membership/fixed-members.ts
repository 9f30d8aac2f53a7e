/**
 * Stops a node without stage 08 if its log or its snapshot changes the members. The node would keep counting the first voters, and
 * could become a second leader of a term. A handler that throws saves and sends nothing, so the node never confirms such an entry.
 */
import type { Extension } from '../rules.ts';
import type { State } from '../state.ts';
import { membersAt } from './members.ts';

export const fixedMemberRules: Extension = (inner) => ({
  start(node) {
    checkMembers(node.state);
    inner.start(node);
  },

  receive(node, from, message) {
    inner.receive(node, from, message);
    checkMembers(node.state);
  },
});

function checkMembers(state: State): void {
  if (membersAt(state).members.version > 0)
    throw new Error(
      `Cannot run ${state.me}: the members of its cluster have changed, and the stage membership is missing. Add this stage to --stages.`,
    );
}
