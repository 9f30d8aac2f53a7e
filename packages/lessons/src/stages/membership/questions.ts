/** The runs that answer the questions of stage 08. */
import type { Membership } from '@weekend/raft';
import { compare } from '../../scenes/question.ts';
import { type RaftQuestion, raftQuestion } from '../../scenes/raft-question.ts';
import type { Scene, Scenes } from '../../scenes/scene.ts';

/** n1 becomes the leader, and commits its no-op. */
const start = 't1-c12-c13-c12-c13-c12';

const questionOf = ({ setup, ...question }: RaftQuestion): Scene<Membership> =>
  raftQuestion('membership', {
    start,
    facts: ['voters'],
    setup: { changesMembers: true, hasNoOp: true, ...setup },
    ...question,
  });

export const questions: Scenes<Membership> = {
  'current-members': questionOf({
    moves: '[1|23]-remove13-t2+c23-?[]-c21',
    choices: (game) => (game.isLeader('n2') ? compare(game.state('n1')?.peers.includes('n3'), false, true) : []),
  }),
  'one-at-a-time': questionOf({
    start: `${start}-c14`,
    moves: 'remove14-c12-t3-?c34-c31+c32',
    setup: { size: 4 },
    facts: ['voters', 'votes'],
    focus: 'n3',
    choices: (game) => (game.state('n1')?.commitIndex === 2 ? compare(game.isLeader('n3'), false, true) : []),
  }),
  'majority-of-voters': questionOf({
    moves: 'crash2+crash3-remove13-?c12',
    choices: (game) => (game.state('n1')?.log.length === 2 ? compare(game.state('n1')?.commitIndex, 1, 2) : []),
  }),
};
