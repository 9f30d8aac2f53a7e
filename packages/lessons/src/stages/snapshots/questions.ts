/** The runs that answer the questions of stage 07. A node takes a snapshot after three entries. */
import type { Snapshots } from '@weekend/raft';
import type { Game } from '../../game/game.ts';
import { compare } from '../../scenes/question.ts';
import { raftQuestion } from '../../scenes/raft-question.ts';
import type { Scenes } from '../../scenes/scene.ts';

const snapshots = { compactAfter: 3 };
const facts = ['data'];

/** n1 and n2 commit three writes without n3. */
const threeWrites = 't1-c12-c13-put1-put1-put1-c12-c12';

const keysOf = (game: Game, node: string): number | undefined => game.state(node)?.kv.machine.pairs.length;

export const questions: Scenes<Snapshots> = {
  'last-included': raftQuestion('snapshots', {
    start: threeWrites,
    moves: 'compact2-t3-?c32',
    setup: { snapshots },
    facts: ['votedFor'],
    focus: 'n2',
    choices: (game) => (game.state('n2')?.snapshot ? compare(game.state('n2')?.votedFor, 'n3', null) : []),
  }),
  restart: raftQuestion('snapshots', {
    start: `${threeWrites}-compact2-put1-c12-c12`,
    moves: '?restart1+restart2+restart3-t2+c21-c21',
    setup: { snapshots, hasOneKey: false, hasNoOp: true },
    facts,
    focus: 'n2',
    choices: (game) => (game.isLeader('n2') && game.state('n2')?.snapshot ? compare(keysOf(game, 'n2'), 3, 4, 0) : []),
  }),
  install: raftQuestion('snapshots', {
    start: `${threeWrites}-compact1-put1-c12`,
    moves: 'c13-?c13',
    setup: { snapshots, hasOneKey: false },
    facts,
    focus: 'n3',
    choices: (game) => (keysOf(game, 'n3') === 4 ? compare(game.state('n3')?.snapshot?.lastIndex, 4, 3) : []),
  }),
};
