/** The scenes of stage 04. */
import type { Replication } from '@weekend/raft';
import { raftScene, stores } from '../../scenes/raft-scene.ts';
import type { Scenes } from '../../scenes/scene.ts';

/** n1 becomes the leader. */
const start = 't1-c12-c13';

export const scenes: Scenes<Replication> = {
  'leader-appends': raftScene('replication', {
    begins: ['onCommand', 'onElected'],
    start: 't1-tell13-c12',
    moves: '!put1-restart1',
    before: (game) => !stores(game, 'n1'),
    after: (game) => stores(game, 'n1'),
  }),
  'consistency-check': raftScene('replication', {
    begins: ['onAppendEntries'],
    start: 't1-tell13-c12',
    moves: 'put1-!tell12-restart2',
    focus: 'n2',
    before: (game) => stores(game, 'n1') && !stores(game, 'n2'),
    after: (game) => stores(game, 'n2'),
  }),
  'appends-what-is-new': raftScene('replication', {
    start: 't1-c12-[13|2]',
    moves: 'put1-c13-!late13.AppendEntries.2-[1|23]+t2-c23-put2-c23',
    focus: 'n3',
    before: 'lost-write',
    after: (game) => stores(game, 'n3') && !game.isLeader('n2'),
  }),
  'sends-what-is-missing': raftScene('replication', {
    begins: ['sendEntries'],
    start: 't1-tell13-c12',
    moves: 'put1-tell12+tell13',
    before: (game) => stores(game, 'n1') && !stores(game, 'n2') && !stores(game, 'n3'),
    after: (game) => stores(game, 'n1', 'n2', 'n3'),
  }),
  'repairs-logs': raftScene('replication', {
    begins: ['onAppendEntriesReply'],
    start: `${start}-put1-tell12-crash1-t2-c23`,
    moves: 'c23-tell23',
    focus: 'n3',
    before: (game) => game.isLeader('n2') && stores(game, 'n2') && !stores(game, 'n3'),
    after: (game) => stores(game, 'n3'),
  }),
  // Figure 8 with three nodes.
  'commits-by-majority': raftScene('replication', {
    start: `${start}-[1|23]`,
    moves: 'put1-t3+c32-[12|3]+put3-c12-t1+c12-c12-c12-[1|23]+c32-t3+c32-c32-c32-put3-c32',
    focus: 'n3',
    before: (game) => game.state('n2')?.log.length === 2 && game.state('n3')?.commitIndex === 0,
    harm: 'different-data',
    after: (game) => game.state('n1')?.commitIndex === 0 && game.state('n3')?.commitIndex === 2,
  }),
};
