/** The scenes of stage 05. */
import type { KeyValue } from '@weekend/raft';
import { dataOf, isConfirmed, raftScene } from '../../scenes/raft-scene.ts';
import type { Scenes } from '../../scenes/scene.ts';

/** n1 becomes the leader. */
const start = 't1-c12-all1';
/** The no-op of a new leader belongs to step 4. */
const setup = { hasOneKey: true };
const facts = ['data'];

export const scenes: Scenes<KeyValue> = {
  'stale-reads': raftScene('keyValue', {
    begins: ['onRequest', 'apply'],
    start,
    moves: 'put1-all1+all1',
    setup,
    facts,
    before: (game) => game.nodes.every((node) => dataOf(game, node) === ''),
    after: (game) => game.nodes.every((node) => dataOf(game, node) === 'x=A'),
  }),
  'answered-when-applied': raftScene('keyValue', {
    start,
    moves: 'put1-c12',
    setup,
    facts,
    before: (game) => dataOf(game, 'n1') === 'x=A' && game.client.writes[0]?.replies === 0,
    after: isConfirmed,
  }),
  'exactly-once': raftScene('keyValue', {
    start: `${start}-crash3`,
    moves: 'put1-c12-put1-c12-retry1.3-c12',
    setup,
    facts,
    before: (game) => game.client.writes[1]?.output === true && dataOf(game, 'n1') === 'x=A',
    after: (game) => dataOf(game, 'n1') === 'x=B',
  }),
  'new-leader-reads': raftScene('keyValue', {
    begins: ['onElected'],
    start: `${start}-put1-all1-all1`,
    moves: '[1|23]-t2+c23-put2-c23-get1+confirm12',
    setup: { ...setup, hasNoOp: true },
    facts,
    before: 'stale-read',
    after: ({ client }) => client.writes[1]?.output === true && client.operations[2]?.replies === 0,
  }),
  'leadership-lost': raftScene('keyValue', {
    begins: ['onDeposed'],
    start: 't1-c12-[1|23]-t2-c23',
    moves: 'put2-c23+c23-put1-[]-c21',
    setup: { ...setup, hasNoOp: true },
    facts,
    before: (game) => game.client.writes[1]?.output === true && dataOf(game, 'n1') === 'x=A',
    after: ({ client }) => client.writes[1]?.output === undefined && client.writes[1]?.replies === 1,
  }),
};
