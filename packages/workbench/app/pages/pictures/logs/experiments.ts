/** Runs a small Raft cluster with the code of stage 07 or 08, and records the logs of its nodes. */
import { type Membership, type NodeLimits, type Raft, raftNode, type Snapshots, type Stages } from '@weekend/raft';
import { reliableNetwork, type Simulation, simulate } from '@weekend/simulator';
import { client, perform } from '../../../../run/action.ts';
import { type NodeView, nodeView } from '../../../../run/view.ts';

/** Loads the reference solutions of stages 03 to 05. */
type LoadRaft = () => Promise<Stages>;

export const recordCompaction = async (stage: Snapshots, load: LoadRaft): Promise<NodeView[]> =>
  viewNodes(await writeWithoutFollower(stage, load));

export async function recordInstall(stage: Snapshots, load: LoadRaft): Promise<NodeView[]> {
  const sim = await writeWithoutFollower(stage, load);
  sim.restart('n3');
  settle(sim);
  return viewNodes(sim);
}

export async function recordJoin(membership: Membership, load: LoadRaft): Promise<NodeView[]> {
  const sim = startCluster({ ...(await load()), membership }, { voters: ['n1', 'n2'] });
  sim.inject(client, 'n1', { kind: 'ChangeMembers', change: 'add', node: 'n3', version: 0 });
  settle(sim);
  return viewNodes(sim);
}

export async function recordLeave(membership: Membership, load: LoadRaft): Promise<NodeView[]> {
  const sim = startCluster({ ...(await load()), membership }, {});
  sim.inject(client, 'n1', { kind: 'ChangeMembers', change: 'remove', node: 'n1', version: 0 });
  settle(sim);
  return viewNodes(sim);
}

async function writeWithoutFollower(snapshots: Snapshots, load: LoadRaft): Promise<Simulation<Raft>> {
  const sim = startCluster({ ...(await load()), snapshots }, { compactAfter: 4 });
  sim.crash('n3');
  for (const value of '12345') {
    perform(sim, { kind: 'ask', node: 'n1', ask: { kind: 'put', key: 'x', value, flags: 0 } });
    settle(sim);
  }
  return sim;
}

/** Starts three nodes, and elects n1. */
function startCluster(stages: Stages, limits: NodeLimits): Simulation<Raft> {
  const node = raftNode(stages, limits);
  const sim = simulate<Raft>({ seed: 1, nodes: { n1: node, n2: node, n3: node }, network: reliableNetwork });
  sim.fire('n1', 'election');
  settle(sim);
  return sim;
}

/** Runs the cluster for one second, which is enough for an election or a commit. */
function settle(sim: Simulation<Raft>): void {
  sim.run({ until: sim.now + 1000 });
  if (sim.failure) throw sim.failure.error;
}

const viewNodes = (sim: Simulation<Raft>): NodeView[] =>
  sim.nodes.map((node) => nodeView(sim, node, { leader: undefined, committed: [] }));
