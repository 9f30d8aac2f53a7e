/** The runs that answer the questions of stage 04. */
import type { Replication } from '@weekend/raft';
import { compare } from '../../scenes/question.ts';
import { raftQuestion, termsOf } from '../../scenes/raft-question.ts';
import { isConfirmed, stores } from '../../scenes/raft-scene.ts';
import type { Scenes } from '../../scenes/scene.ts';

export const questions: Scenes<Replication> = {
  'leader-appends': raftQuestion('replication', {
    start: 't1-c12-[1|23]-t2-c23',
    moves: '?put2-put1',
    choices: (game) => compare(`${termsOf(game, 'n1')}/${termsOf(game, 'n2')}`, '/2', '1/2'),
  }),
  'consistency-check': raftQuestion('replication', {
    start: 't1-c12-put1-t2-c23-put2-c23-t3-c32',
    moves: '?c31',
    choices(game) {
      const reply = game.sent.findLast(({ packet }) => packet.from === 'n1')?.packet.message;
      const result = reply?.kind === 'AppendEntriesReply' && (reply.success ? termsOf(game, 'n1') : 'refused');
      return compare(result, '1', '', 'refused');
    },
  }),
  'appends-what-is-new': raftQuestion('replication', {
    start: 't1-c12-put1-c12',
    moves: 'c12-?restart2',
    focus: 'n2',
    choices: (game) => compare(`${termsOf(game, 'n2')}/${game.state('n2')?.commitIndex}`, '1/0', '1/1', '/0'),
  }),
  'sends-what-is-missing': raftQuestion('replication', {
    start: 't1-c12-c13-put1-c12',
    moves: 'crash1-t2+c23+c24-?all2-all2',
    setup: { size: 5 },
    focus: 'n2',
    choices: (game) => [!stores(game, 'n2'), stores(game, 'n2') && !stores(game, 'n3'), stores(game, 'n2', 'n3')],
  }),
  'repairs-logs': raftQuestion('replication', {
    start: 't1-c12-c13-put1-t3-c32-put3-c12-t1-c12-c12-c12-c32',
    moves: 't3-?c32-c32-c32',
    focus: 'n2',
    choices: (game) => compare(`${game.isLeader('n3')}/${termsOf(game, 'n2')}`, 'false/1', 'true/2', 'true/1'),
  }),
  'commits-by-majority': raftQuestion('replication', {
    start: 't1-c12-put1',
    moves: 'c12-crash1-t2+c23-?c23-!c23-c23',
    focus: 'n2',
    choices: (game) =>
      isConfirmed(game) ? compare(`${termsOf(game, 'n3')}/${game.state('n2')?.commitIndex}`, '1/0', '1/1', '/0') : [],
  }),
};
