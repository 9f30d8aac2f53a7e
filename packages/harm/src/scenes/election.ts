/** The scenes of stage 03. */
import type { Election } from '@weekend/raft';
import type { Game } from '../game/game.ts';
import { isConfirmed, raftScene } from './raft-scene.ts';
import type { Scenes } from './scene.ts';

const votesOf = ({ sent }: Game): boolean[] =>
  sent.flatMap(({ packet: { message } }) => (message.kind === 'RequestVoteReply' ? message.voteGranted : []));

const hasLeader = (game: Game): boolean => game.nodes.some((node) => game.isLeader(node));

export const scenes: Scenes<Election> = {
  'newer-term': raftScene('election', {
    begins: ['onNewerTerm'],
    moves: 't1-c12-t2-c21',
    before: (game) => !hasLeader(game),
    after: (game) => game.isLeader('n2') && game.state('n1')?.role.kind === 'follower',
  }),
  'stand-for-election': raftScene('election', {
    begins: ['onElectionTimeout'],
    moves: 't1-tell12-tell13',
    before: ({ sent }) => sent.length === 0,
    after: (game) => game.state('n1')?.role.kind === 'candidate' && game.state('n3')?.currentTerm === 1,
  }),
  'one-vote-a-term': raftScene('election', {
    begins: ['onRequestVote'],
    moves: 't1-t3-tell12-tell32',
    before: (game) => game.sent.length > 0 && votesOf(game).length === 0,
    after: (game) => votesOf(game).filter(Boolean).length === 1 && game.state('n2')?.votedFor === 'n1',
  }),
  'up-to-date-log': raftScene('election', {
    start: 't1-c12',
    moves: 'put1-c13-t2-c23-put2-c23',
    before: 'lost-write',
    after: (game) => isConfirmed(game) && !game.isLeader('n2'),
  }),
  majority: raftScene('election', {
    begins: ['onRequestVoteReply'],
    moves: 't1-c12-c13',
    setup: { size: 5 },
    before: (game) => votesOf(game).filter(Boolean).length === 2 && !hasLeader(game),
    after: (game) => game.isLeader('n1'),
  }),
  'yields-to-the-leader': raftScene('election', {
    begins: ['onLeaderHeard'],
    moves: 'calm',
    setup: { watchesLeader: true },
    before: 'no-progress',
    after: hasLeader,
  }),
};
