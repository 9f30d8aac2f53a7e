/** The scenes of stage 08. n1 is the first leader. */
import type { Address } from '@weekend/protocol';
import { type Membership, membersAt, type State } from '@weekend/raft';
import type { Game } from '../../game/game.ts';
import { dataOf, type RaftScript, raftScene } from '../../scenes/raft-scene.ts';
import type { Scene, Scenes } from '../../scenes/scene.ts';

/** n1 becomes the leader, and all nodes know that its no-op is committed. */
const start = 't1-c12-all1-all1';

function sceneOf({ setup, ...script }: RaftScript<Membership>): Scene<Membership> {
  const scene = raftScene('membership', {
    start,
    facts: ['voters'],
    setup: { changesMembers: true, hasNoOp: true, hasOneKey: true, ...setup },
    ...script,
  });
  return { ...scene, play: (own, ...others) => scene.play(withFixedMembers(own), ...others) };
}

/** An unwritten function returns nothing. The node then behaves as if its members never changed. */
const withFixedMembers = (own: Membership): Membership => ({
  ...own,
  members: (state) => own.members(state) ?? membersAt(state, 0).members,
  logReceivers: (state) => own.logReceivers(state) ?? [],
  majorityIndex: (state) => own.majorityIndex(state) ?? state.log.length,
  canStartElection: (state) => own.canStartElection(state) ?? true,
});

const votersOf = (game: Game, node: Address): string => membersAt(game.state(node) as State).members.voters.join(' ');

export const scenes: Scenes<Membership> = {
  'current-members': sceneOf({
    begins: ['members'],
    moves: 'remove13',
    facts: ['peers'],
    before: (game) => game.state('n1')?.peers.length === 2,
    after: (game) => game.state('n1')?.peers.length === 1,
  }),
  // The winning moves of the puzzle `two-changes`.
  'one-at-a-time': sceneOf({
    begins: ['onChangeMembers'],
    moves: '[1|23]-remove12-!remove13-put1-t2+c23-put2-c23',
    before: (game) => votersOf(game, 'n1') === 'n1 n2 n3',
    harm: 'different-data',
    after: (game) => votersOf(game, 'n1') === 'n1 n3' && dataOf(game, 'n1') === '',
  }),
  // The winning moves of the puzzle `early-change`.
  'own-term-first': sceneOf({
    start: 't1-c12-c13-all1-all1-[1|234]',
    moves: 'remove14-t2+c23+c24-[13|24]-!remove21-put2-c24+c24-c13-t1+c13-put1-c13+c13',
    setup: { size: 4 },
    focus: 'n2',
    before: 'different-data',
    after: (game) => dataOf(game, 'n1') === 'x=B' && dataOf(game, 'n2') === '',
  }),
  'learners-first': sceneOf({
    begins: ['logReceivers', 'onLearnerProgress'],
    start: `${start}-put1-all1-all1`,
    moves: 'add14-all1-c14-tell14',
    setup: { size: 4, voters: ['n1', 'n2', 'n3'] },
    focus: 'n4',
    before: (game) => game.state('n1')?.log.length === 3 && game.state('n4')?.log.length === 0,
    after: (game) => votersOf(game, 'n4').includes('n4'),
  }),
  'majority-of-voters': sceneOf({
    begins: ['majorityIndex', 'onMembersCommitted'],
    start: `${start}-[12|3]`,
    moves: 'remove11-put1-c12',
    before: (game) => dataOf(game, 'n1') === 'x=A',
    after: (game) => votersOf(game, 'n2') === 'n2 n3' && dataOf(game, 'n1') === '',
  }),
  'removed-leader': sceneOf({
    begins: ['onMembersCommitted', 'canStartElection'],
    moves: 'remove11-all1',
    before: (game) => game.state('n1')?.commitIndex === 2 && game.isLeader('n1'),
    after: (game) => game.state('n1')?.commitIndex === 2 && !game.isLeader('n1'),
  }),
  'disruptive-servers': sceneOf({
    begins: ['ignoresVoteRequest'],
    moves: '[12|3]+remove13-c12-[]+t3-c31',
    setup: { mayIgnoreVoteRequests: true },
    before: (game) => !game.isLeader('n1'),
    after: (game) => game.isLeader('n1') && votersOf(game, 'n1') === 'n1 n2',
  }),
};
