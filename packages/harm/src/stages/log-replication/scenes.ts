/** The scenes of stage 04. */
import type { Replication } from '@weekend/raft';
import { isConfirmed, raftScene, stores } from '../../scenes/raft-scene.ts';
import type { Scenes } from '../../scenes/scene.ts';

/** n1 becomes the leader. */
const start = 't1-c12';

export const scenes: Scenes<Replication> = {
  'leader-appends': raftScene('log-replication', {
    begins: ['onCommand', 'onElected'],
    start,
    moves: 'put1-restart1',
    before: (game) => !stores(game, 'n1'),
    after: (game) => stores(game, 'n1'),
  }),
  'consistency-check': raftScene('log-replication', {
    begins: ['onAppendEntries'],
    start,
    moves: 'put1-tell12-restart2',
    focus: 'n2',
    before: (game) => stores(game, 'n1') && !stores(game, 'n2'),
    after: (game) => stores(game, 'n2'),
  }),
  'appends-what-is-new': raftScene('log-replication', {
    start,
    moves: 'put1-c13-!late13.AppendEntries.2-t2-c23-put2-c23',
    focus: 'n3',
    before: 'lost-write',
    after: (game) => stores(game, 'n3') && !game.isLeader('n2'),
  }),
  'sends-what-is-missing': raftScene('log-replication', {
    begins: ['sendEntries'],
    start,
    moves: 'put1-tell12-tell13',
    before: (game) => stores(game, 'n1') && !stores(game, 'n2') && !stores(game, 'n3'),
    after: (game) => stores(game, 'n1', 'n2', 'n3'),
  }),
  'repairs-logs': raftScene('log-replication', {
    begins: ['onAppendEntriesReply'],
    start: `${start}-put1-tell12-t2-c23`,
    moves: 'c23-c23',
    focus: 'n3',
    before: (game) => game.isLeader('n2') && stores(game, 'n2') && !stores(game, 'n3'),
    after: (game) => stores(game, 'n3'),
  }),
  'commits-by-majority': raftScene('log-replication', {
    start,
    moves: 'put1-c12-c13',
    before: (game) => stores(game, 'n1', 'n2', 'n3') && !isConfirmed(game),
    after: isConfirmed,
  }),
  'only-its-own-term': raftScene('log-replication', {
    start: `${start}-c13`,
    moves: 'put1-t3-c32-put3-c12-t1-c12-c12-!c12-c32-t3-c32-c32-c32-put3-c32',
    before: 'different-data',
    after: (game) => game.state('n1')?.commitIndex === 0 && game.state('n3')?.commitIndex === 2,
  }),
};
