/** The scenes of stage 03. */
import { type Election, type Raft, raftNode, type Stages } from '@weekend/raft';
import { simulate } from '@weekend/simulator';
import type { Game } from '../../game/game.ts';
import { isConfirmed, raftScene } from '../../scenes/raft-scene.ts';
import type { SceneRun, Scenes } from '../../scenes/scene.ts';

/** Limits the work if each message causes several others. */
const maxEventsPerSecond = 5000;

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
    focus: 'n2',
    before: (game) => game.sent.length > 0 && votesOf(game).length === 0,
    after: (game) => votesOf(game).filter(Boolean).length === 1 && game.state('n2')?.votedFor === 'n1',
  }),
  'up-to-date-log': raftScene('election', {
    start: 't1-c12',
    moves: 'put1-c13-t2-!c23-put2-c23',
    focus: 'n3',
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
  'yields-to-the-leader': {
    begins: ['onLeaderHeard'],
    play: async (election, loadRaft) => watchTerms({ ...(await loadRaft()), election }),
  },
};

/** Runs five nodes on a perfect network, and lists their terms. */
function watchTerms(stages: Stages): SceneRun | undefined {
  const node = raftNode(stages);
  const sim = simulate<Raft>({ seed: 1, nodes: { n1: node, n2: node, n3: node, n4: node, n5: node } });
  const moments = [1, 2, 3].map((seconds) => {
    sim.run({ until: seconds * 1000, steps: maxEventsPerSecond });
    const states = sim.nodes.flatMap((each) => sim.state(each) ?? []);
    return {
      term: Math.max(...states.map(({ currentTerm }) => currentTerm)),
      hasLeader: states.some(({ role }) => role.kind === 'leader'),
      row: [
        `${seconds} s`,
        ...states.map(({ currentTerm, role }) => `${currentTerm}${role.kind === 'leader' ? ' ★' : ''}`),
      ],
    };
  });
  const [first = 0, , term = 0] = moments.map((moment) => moment.term);
  const works = term === first && moments.every((moment) => moment.hasLeader);
  if (sim.failure || sim.now < 3000 || !(works || term > first)) return undefined;
  const rows = [['currentTerm', ...sim.nodes], ...moments.map(({ row }) => row)];
  return { outcome: works ? 'after' : 'before', values: { term }, picture: { kind: 'table', rows } };
}
