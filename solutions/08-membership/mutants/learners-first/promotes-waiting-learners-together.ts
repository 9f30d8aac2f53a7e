/** Promotes all learners that have caught up in one entry. The old and the new voters can then form two separate majorities. */
import { type Membership, membersAt, type State } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,

  onLearnerProgress(state: State & { ready?: string[] }, learner, matchIndex, world, propose) {
    if (matchIndex < state.commitIndex) return;
    const { voters, learners } = membersAt(state).members;
    const ready = learners.filter((each) => each === learner || state.ready?.includes(each));
    state.ready = ready;
    reference.onLearnerProgress(state, learner, matchIndex, world, ({ version }) =>
      propose({ version, voters: [...voters, ...ready], learners: learners.filter((each) => !ready.includes(each)) }),
    );
  },
};
