/** The runs that answer the questions of stage 05. */
import type { KeyValue } from '@weekend/raft';
import { compare } from '../../scenes/question.ts';
import { raftQuestion } from '../../scenes/raft-question.ts';
import { dataOf, isConfirmed, stores } from '../../scenes/raft-scene.ts';
import type { Scenes } from '../../scenes/scene.ts';

const facts = ['data'];

export const questions: Scenes<KeyValue> = {
  'stale-reads': raftQuestion('keyValue', {
    start: 't1-c12',
    moves: 'put1-c12',
    facts,
    focus: 'n2',
    choices: (game) => (stores(game, 'n2') && dataOf(game, 'n1') ? compare(dataOf(game, 'n2'), 'x=A', '') : []),
  }),
  'answered-when-applied': raftQuestion('keyValue', {
    start: 't1-c12',
    moves: '[1|23]-?put1-c12+c13',
    facts,
    choices: ({ client }) =>
      client.writes.flatMap(({ output, openCopies, replies }) => [output === true, openCopies === 0, replies === 0]),
  }),
  'exactly-once': raftQuestion('keyValue', {
    start: 't1-c12-put1-tell12-crash1-t2-c23-c23-c23',
    moves: 'put2-c23-retry2.3-?c23',
    facts,
    focus: 'n2',
    choices: (game) => (game.state('n2')?.lastApplied === 3 ? compare(dataOf(game, 'n2'), 'x=A', 'x=B') : []),
  }),
  'new-leader-reads': raftQuestion('keyValue', {
    start: 't1-c12-put1-c12-c13',
    moves: '[1|23]-?get1-c12+c13',
    setup: { hasNoOp: true },
    facts,
    choices: ({ client }) =>
      client.operations
        .slice(1)
        .flatMap(({ output, openCopies, replies }) => [replies === 0, output === 'A', openCopies === 0]),
  }),
  'leadership-lost': raftQuestion('keyValue', {
    start: 't1-c12-c12',
    moves: 'put1-tell12-t2+c21-!c21-c21',
    setup: { hasNoOp: true },
    facts,
    focus: 'n2',
    choices(game) {
      const isUnknown = game.client.writes[0]?.replies === 1 && !isConfirmed(game);
      return isUnknown ? [dataOf(game, 'n2') === '', false, dataOf(game, 'n2') === 'x=A'] : [];
    },
  }),
};
