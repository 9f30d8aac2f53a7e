/** The runs that answer the questions of stage 03. */
import { type Election, type Raft, raftNode } from '@weekend/raft';
import { simulate } from '@weekend/simulator';
import { makeFilm } from '@weekend/trace-view/film';
import { forgetsVote } from '../../puzzles/missing-rules.ts';
import { compare, toAnswer } from '../../scenes/question.ts';
import { leadersOf, raftQuestion, termsOf } from '../../scenes/raft-question.ts';
import type { Scenes } from '../../scenes/scene.ts';

const facts = ['votedFor'];

export const questions: Scenes<Election> = {
  'newer-term': raftQuestion('election', {
    start: 't1-c12-c13',
    moves: '[1|23]-t2-?c23',
    choices: (game) => compare(leadersOf(game), '', 'n2', 'n1 n2'),
  }),
  'stand-for-election': raftQuestion('election', {
    moves: 't1+t2+t3-?c12+c13+c21+c23+c31+c32',
    facts,
    choices: (game) => compare(leadersOf(game), 'n1', ''),
  }),
  'one-vote-a-term': raftQuestion('election', {
    moves: 't1+t3-c12-restart2-?c32',
    change: forgetsVote,
    facts,
    focus: 'n2',
    choices: (game) => compare(leadersOf(game), 'n1', 'n3', 'n1 n3'),
  }),
  'up-to-date-log': raftQuestion('election', {
    start: 't1-c12-[1|23]-put1-put1-put1-t2-c23-put2-c23-restart1-t1-t1-[]',
    moves: 't1-?c13+c12',
    facts: ['lastLogTerm'],
    focus: 'n2',
    choices: (game) => (termsOf(game, 'n1') === '1,1,1' ? compare(leadersOf(game), '', 'n2', 'n1') : []),
  }),
  majority: raftQuestion('election', {
    start: 't1-c12-c13-c14-c15-put1-c12',
    moves: 't3-?c31+c32-c34+c35',
    setup: { size: 5 },
    facts: ['votedFor', 'votes'],
    focus: 'n3',
    choices: (game) => compare(leadersOf(game), 'n1', 'n3', ''),
  }),
  'yields-to-the-leader': {
    async play(election, loadRaft) {
      const node = raftNode({ ...(await loadRaft()), election });
      const network = { delay: { min: 400, max: 400 } };
      const sim = simulate<Raft>({ seed: 1, nodes: { n1: node, n2: node, n3: node }, network, record: true });
      const hasLeader = (): boolean => sim.nodes.some((each) => sim.state(each)?.role.kind === 'leader');
      sim.run({ until: 1200, steps: 700, when: hasLeader });
      // The film ends when the first request has reached the two other nodes. The rest of the run repeats this.
      const turnsOf = (kind: string): number[] => sim.trace.flatMap((event, i) => (event.kind === kind ? i : []));
      const [[first = 0, , , fourth = 0], [arrival = 0, second = 0]] = [turnsOf('timer'), turnsOf('deliver')];
      const starts = [first, fourth, arrival].sort((a, b) => a - b);
      const film = makeFilm(sim.trace.slice(0, second + 1), { starts, focus: 'n1', facts: ['currentTerm'] });
      return sim.failure ? undefined : toAnswer([!hasLeader(), hasLeader()], { kind: 'film', film });
    },
  },
};
