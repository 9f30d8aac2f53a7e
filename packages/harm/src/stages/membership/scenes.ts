/** The scenes of stage 08. n1 is the first leader. */
import type { Address } from '@weekend/protocol';
import { type Membership, membersAt, type State } from '@weekend/raft';
import { playPuzzle } from '../../puzzles/play.ts';
import { findPuzzle, type Puzzle, type PuzzleId } from '../../puzzles/puzzles.ts';
import { filmOf } from '../../scenes/raft-scene.ts';
import type { Scene, Scenes } from '../../scenes/scene.ts';
import { dataOf, ScriptedCluster } from '../../scenes/scripted-cluster.ts';
import { tableRun } from '../../scenes/table-run.ts';

interface Script extends Pick<Scene<Membership>, 'begins'> {
  /** The number of nodes. The first three are the voters. Default: 3. */
  size?: number;
  /** Plays the run. Returns which outcomes are true. */
  act(cluster: ScriptedCluster): Record<string, boolean>;
}

const facts = ['voters'];

const sceneOf = ({ act, size = 3, ...rest }: Script): Scene<Membership> => ({
  ...rest,
  async play(own, loadRaft) {
    const stages = { ...(await loadRaft()), membership: withFixedMembers(own) };
    const cluster = new ScriptedCluster(stages, size, { voters: ['n1', 'n2', 'n3'] });
    return tableRun(act(cluster), cluster.film(facts));
  },
});

/** Plays the winning moves of a puzzle with the student's file. */
const playingPuzzle =
  (
    id: PuzzleId,
    turn: number,
    outcomesOf: (n1: State, n2: State) => Record<string, boolean>,
  ): Scene<Membership>['play'] =>
  async (own, loadRaft) => {
    const puzzle = findPuzzle(id) as Puzzle;
    const stages = { ...(await loadRaft()), membership: withFixedMembers(own) };
    const game = playPuzzle(puzzle, stages, puzzle.solution, { hasRule: true });
    const { sim, nodes, starts, moves, numbers } = game;
    const first = starts[moves.findIndex((move) => move.do === 'remove')] ?? 0;
    const turnAt = starts[numbers.indexOf(puzzle.start.length + turn)] ?? Infinity;
    if (sim.failure) throw sim.failure.error;
    const states = nodes.map((node) => sim.state(node)) as [State, State, ...State[]];
    return tableRun(
      outcomesOf(states[0], states[1]),
      filmOf(game, first, turnAt, facts, id === 'early-change' ? 'n2' : 'n1'),
    );
  };

/** An unwritten function returns nothing. The node then behaves as if its members never changed. */
const withFixedMembers = (own: Membership): Membership => ({
  ...own,
  members: (state) => own.members(state) ?? membersAt(state, 0).members,
  logReceivers: (state) => own.logReceivers(state) ?? [],
  majorityIndex: (state) => own.majorityIndex(state) ?? state.log.length,
  canStartElection: (state) => own.canStartElection(state) ?? true,
});

const votersOf = (cluster: ScriptedCluster, node: Address): readonly Address[] =>
  membersAt(cluster.state(node)).members.voters;

export const scenes: Scenes<Membership> = {
  'current-members': sceneOf({
    begins: ['members'],
    act(cluster) {
      cluster.change('n1', 'remove', 'n3');
      const { peers } = cluster.state('n1');
      return { before: peers.length === 2, after: peers.length === 1 };
    },
  }),
  'one-at-a-time': {
    begins: ['onChangeMembers'],
    play: playingPuzzle('two-changes', 1, (n1) => {
      const { length } = membersAt(n1).members.voters;
      return { harm: dataOf(n1) === 'x=A', before: length === 3, after: length === 2 };
    }),
  },
  'own-term-first': {
    play: playingPuzzle('early-change', 4, (n1, n2) => ({ before: dataOf(n2) === 'x=A', after: dataOf(n1) === 'x=B' })),
  },
  'learners-first': sceneOf({
    begins: ['logReceivers', 'onLearnerProgress'],
    size: 4,
    act(cluster) {
      cluster.put('n1', 'x', 'A');
      cluster.replicate('n1', ['n2', 'n3']);
      cluster.change('n1', 'add', 'n4');
      cluster.replicate('n1', ['n2', 'n3', 'n4'], 6);
      return { before: cluster.state('n4').log.length === 0, after: votersOf(cluster, 'n4').includes('n4') };
    },
  }),
  'majority-of-voters': sceneOf({
    begins: ['majorityIndex'],
    act(cluster) {
      cluster.change('n1', 'remove', 'n1');
      cluster.put('n1', 'x', 'A');
      cluster.replicate('n1', ['n2']);
      return { before: cluster.data('n1') === 'x=A', after: !votersOf(cluster, 'n2').includes('n1') };
    },
  }),
  'removed-leader': sceneOf({
    begins: ['onMembersCommitted', 'canStartElection'],
    act(cluster) {
      cluster.change('n1', 'remove', 'n1');
      cluster.replicate('n1', ['n2', 'n3']);
      if (!cluster.isLeader('n1')) cluster.elect('n2', 'n3');
      return { before: cluster.isLeader('n1'), after: cluster.isLeader('n2') };
    },
  }),
  'disruptive-servers': sceneOf({
    begins: ['ignoresVoteRequest'],
    act(cluster) {
      cluster.change('n1', 'remove', 'n3');
      cluster.replicate('n1', ['n2']);
      cluster.elect('n3', 'n1');
      return { before: !cluster.isLeader('n1'), after: !votersOf(cluster, 'n1').includes('n3') };
    },
  }),
};
