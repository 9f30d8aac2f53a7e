/** The scenes of stage 05. */
import type { KeyValue } from '@weekend/raft';
import type { Game } from '../../game/game.ts';
import { isConfirmed, raftScene } from '../../scenes/raft-scene.ts';
import type { Scenes } from '../../scenes/scene.ts';

/** n1 becomes the leader. */
const start = 't1-c12';
/** The no-op of a new leader belongs to step 4. */
const setup = { hasOneKey: true };

const valueOn = (game: Game, node: string): string | undefined => game.state(node)?.kv.machine.pairs[0]?.value;

export const scenes: Scenes<KeyValue> = {
  'stale-reads': raftScene('kv-store', {
    begins: ['onRequest', 'apply'],
    start,
    moves: 'put1-c12-c12',
    setup,
    before: (game) => game.nodes.every((node) => valueOn(game, node) === undefined),
    after: (game) => valueOn(game, 'n1') === 'A' && valueOn(game, 'n2') === 'A',
  }),
  'answered-when-applied': raftScene('kv-store', {
    start,
    moves: 'put1-c12',
    setup,
    before: (game) => valueOn(game, 'n1') === 'A' && game.client.writes[0]?.replies === 0,
    after: isConfirmed,
  }),
  'exactly-once': raftScene('kv-store', {
    start,
    moves: 'put1-c12-put1-c12-retry1.3-!c12',
    setup,
    before: (game) => game.client.writes[1]?.output === true && valueOn(game, 'n1') === 'A',
    after: (game) => valueOn(game, 'n1') === 'B',
  }),
  'new-leader-reads': raftScene('kv-store', {
    begins: ['onElected'],
    start: `${start}-put1-c12`,
    moves: 't2-c23-put2-c23-c23-get1',
    setup: { ...setup, hasNoOp: true },
    before: 'stale-read',
    after: ({ client }) => client.writes[1]?.output === true && client.operations[2]?.replies === 0,
  }),
  'leadership-lost': raftScene('kv-store', {
    begins: ['onDeposed'],
    start: `${start}-t2-c23`,
    moves: 'put2-c23-put1-c21',
    setup: { ...setup, hasNoOp: true },
    before: (game) => game.client.writes[1]?.output === true && valueOn(game, 'n1') === 'A',
    after: ({ client }) => client.writes[1]?.output === undefined && client.writes[1]?.replies === 1,
  }),
};
