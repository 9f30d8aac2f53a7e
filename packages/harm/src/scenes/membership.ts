/** The scenes of stage 08. n1 is the first leader. */
import type { Address } from '@weekend/protocol';
import { type Membership, membersAt } from '@weekend/raft';
import type { Scene, Scenes } from './scene.ts';
import { ScriptedCluster } from './scripted-cluster.ts';
import { tableRun } from './table-run.ts';

interface Script extends Pick<Scene<Membership>, 'begins'> {
  /** The number of nodes, and how many of them are voters at first. Default: 3. */
  size?: number;
  voters?: number;
  /** Plays the run. Returns which outcomes are true. */
  act(cluster: ScriptedCluster): Record<string, boolean>;
}

const sceneOf = ({ act, size = 3, voters = 3, ...rest }: Script): Scene<Membership> => ({
  ...rest,
  async play(own, loadRaft) {
    const stages = { ...(await loadRaft()), membership: withFixedMembers(own) };
    const cluster = new ScriptedCluster(stages, size, { voters: ['n1', 'n2', 'n3', 'n4'].slice(0, voters) });
    const outcomes = act(cluster);
    const rows = cluster.rows({
      role: ({ role, currentTerm }) => `${role.kind}@${currentTerm}`,
      peers: ({ peers }) => peers.join(' ') || '–',
      commitIndex: ({ commitIndex }) => commitIndex,
      kv: ({ me }) => cluster.data(me) || '–',
    });
    return tableRun(outcomes, rows);
  },
});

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
  'one-at-a-time': sceneOf({
    begins: ['onChangeMembers'],
    act(cluster) {
      cluster.change('n1', 'remove', 'n2');
      cluster.change('n1', 'remove', 'n3');
      cluster.put('n1', 'x', 'A');
      cluster.elect('n2', 'n3');
      cluster.put('n2', 'x', 'B');
      cluster.replicate('n2', ['n3']);
      const { length } = votersOf(cluster, 'n1');
      return { harm: cluster.data('n1') === 'x=A', before: length === 3, after: length === 2 };
    },
  }),
  'own-term-first': sceneOf({
    size: 4,
    voters: 4,
    act(cluster) {
      cluster.change('n1', 'remove', 'n4');
      cluster.elect('n2', 'n3', 'n4');
      cluster.change('n2', 'remove', 'n1');
      cluster.put('n2', 'x', 'A');
      cluster.replicate('n2', ['n4']);
      cluster.restart('n1');
      // n3 has already voted in term 2, so n1 needs two elections.
      for (const _ of [2, 3]) cluster.elect('n1', 'n3');
      cluster.put('n1', 'x', 'B');
      cluster.replicate('n1', ['n3']);
      return { before: cluster.data('n2') === 'x=A', after: cluster.data('n1') === 'x=B' };
    },
  }),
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
