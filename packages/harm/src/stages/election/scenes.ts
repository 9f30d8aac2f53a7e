/** The scenes of stage 03. */
import { type Election, electionTimeout, type Raft, raftNode, type Stages } from '@weekend/raft';
import { simulate } from '@weekend/simulator';
import { makeFilm } from '@weekend/trace-view/film';
import type { Game } from '../../game/game.ts';
import { isConfirmed, raftScene } from '../../scenes/raft-scene.ts';
import type { SceneRun, Scenes } from '../../scenes/scene.ts';

const facts = ['votedFor', 'votes'];

const votesOf = ({ sent }: Game): boolean[] =>
  sent.flatMap(({ packet: { message } }) => (message.kind === 'RequestVoteReply' ? message.voteGranted : []));

const hasLeader = (game: Game): boolean => game.nodes.some((node) => game.isLeader(node));

export const scenes: Scenes<Election> = {
  'newer-term': raftScene('election', {
    begins: ['onNewerTerm'],
    moves: 't1-t2-t2-c21',
    facts,
    before: (game) => game.state('n1')?.currentTerm === 1 && game.state('n2')?.currentTerm === 2,
    after: (game) => game.state('n1')?.currentTerm === 2 && game.state('n1')?.role.kind === 'follower',
  }),
  'stand-for-election': raftScene('election', {
    begins: ['onElectionTimeout'],
    moves: 't1+tell12+tell13',
    facts,
    before: ({ sent }) => sent.length === 0,
    after: (game) => game.state('n1')?.role.kind === 'candidate' && game.state('n3')?.currentTerm === 1,
  }),
  'one-vote-a-term': raftScene('election', {
    begins: ['onRequestVote'],
    moves: 't1-t3-c12-c32',
    facts,
    focus: 'n2',
    before: (game) => game.sent.length > 0 && votesOf(game).length === 0,
    after: (game) => votesOf(game).filter(Boolean).length === 1 && game.state('n2')?.votedFor === 'n1',
  }),
  'up-to-date-log': raftScene('election', {
    start: 't1-c12-c13-[13|2]',
    moves: 'put1-c13-[1|23]-t2-!c23-put2-c23',
    facts: ['votedFor'],
    focus: 'n3',
    before: 'lost-write',
    after: (game) => isConfirmed(game) && !game.isLeader('n2'),
  }),
  majority: raftScene('election', {
    begins: ['onRequestVoteReply'],
    start: 'crash4-crash5',
    moves: 't1-c12-c13',
    setup: { size: 5 },
    facts,
    before: (game) => votesOf(game).filter(Boolean).length === 2 && !hasLeader(game),
    after: (game) => game.isLeader('n1'),
  }),
  'yields-to-the-leader': {
    begins: ['onLeaderHeard'],
    play: async (election, loadRaft) => watchLeader({ ...(await loadRaft()), election }),
  },
};

/** Ends a run in which each message causes several others. */
const maxEvents = 1_000;

/** Lets the clock run from the first election until the second one, or until all election timers would have fired. */
function watchLeader(stages: Stages): SceneRun | undefined {
  // The no-op of a new leader belongs to a later stage.
  const node = raftNode({ ...stages, keyValue: { ...stages.keyValue, onElected: () => undefined } });
  const network = { delay: { min: 1, max: 1 } };
  const sim = simulate<Raft>({ seed: 2, nodes: { n1: node, n2: node, n3: node }, network, record: true });
  const findLeader = (): string | undefined => sim.nodes.find((each) => sim.state(each)?.role.kind === 'leader');
  const isTooLong = (): boolean => sim.trace.length > maxEvents;
  sim.run({ when: () => findLeader() !== undefined || isTooLong() });
  const [leader, first, elected] = [findLeader(), sim.trace.length, sim.now];
  const isDeposed = (): boolean => findLeader() !== leader;
  sim.run({ until: elected + electionTimeout.max + 10, when: () => isDeposed() || isTooLong() });
  if (!leader || sim.failure || isTooLong()) return undefined;
  const starts = sim.trace.flatMap((event, index) => {
    const isCause = event.kind === 'timer' && (event.timer === 'heartbeat' || event.node !== leader);
    return isCause && index > first ? index : [];
  });
  const film = makeFilm(sim.trace, { starts, focus: leader, facts: ['votedFor'] });
  const values = { leader };
  return { outcome: isDeposed() ? 'before' : 'after', values, picture: { kind: 'film', film } };
}
