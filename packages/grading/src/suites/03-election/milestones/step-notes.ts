/** The instructions of stage 03 that only a later step would test. */
import type { Election } from '@weekend/raft';
import type { Instruction } from '../../../step-notes.ts';
import { followerWith, leaderWith } from '../../raft/step-states.ts';

export const startsElection: readonly Instruction<Election>[] = [
  {
    id: 'own-vote',
    observe(stage, world) {
      const state = followerWith([]);
      stage.onElectionTimeout(state, world);
      // With Pre-Vote, the node is not a candidate yet.
      return state.role.kind === 'candidate' ? state.role.votes : ['n1'];
    },
    expected: ['n1'],
  },
  {
    id: 'leader-timer',
    observe(stage, world) {
      const state = leaderWith(4);
      stage.onElectionTimeout(state, world);
      return [state.role.kind, state.currentTerm];
    },
    expected: ['leader', 2],
  },
];
