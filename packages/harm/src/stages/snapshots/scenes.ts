/** The scenes of stage 07. n3 misses twelve writes to three keys, while n1 and n2 take snapshots. */
import type { Snapshots, Stages } from '@weekend/raft';
import type { Scene, Scenes } from '../../scenes/scene.ts';
import { ScriptedCluster } from '../../scenes/scripted-cluster.ts';
import { tableRun } from '../../scenes/table-run.ts';

const data = 'a=10 b=11 c=12';

/** With this size of the parts, in characters, a snapshot has one part per key. */
const smallParts = 1;

interface Script extends Pick<Scene<Snapshots>, 'begins'> {
  chunkSize?: number;
  /** Continues the run after the writes. Returns which outcomes are true. */
  act(cluster: ScriptedCluster): Record<string, boolean>;
}

const sceneOf = ({ act, chunkSize, ...rest }: Script): Scene<Snapshots> => ({
  ...rest,
  async play(snapshots, loadRaft) {
    const cluster = writeWithoutFollower({ ...(await loadRaft()), snapshots }, chunkSize);
    cluster.starts = [];
    const outcomes = act(cluster);
    const { log, snapshot } = cluster.state('n1');
    return tableRun(outcomes, cluster.film([], 'n3'), { entries: log.length, last: snapshot?.lastIndex ?? 0 });
  },
});

function writeWithoutFollower(stages: Stages, chunkSize?: number): ScriptedCluster {
  const cluster = new ScriptedCluster(stages, 3, { compactAfter: 5, ...(chunkSize && { chunkSize }) });
  for (let write = 0; write < 12; write++) {
    cluster.put('n1', 'abc'.charAt(write % 3), `${write + 1}`);
    cluster.replicate('n1', ['n2'], 2);
  }
  return cluster;
}

function compacts(cluster: ScriptedCluster): Record<string, boolean> {
  const hasSnapshot = cluster.state('n1').snapshot !== undefined;
  return { before: !hasSnapshot, after: cluster.data('n2') === data };
}

function catchUp(cluster: ScriptedCluster): boolean {
  cluster.replicate('n1', ['n3'], 20);
  return cluster.data('n3') === data;
}

export const scenes: Scenes<Snapshots> = {
  content: sceneOf({ begins: ['take'], act: compacts }),
  'last-included': sceneOf({ begins: ['onWritten'], act: compacts }),
  restart: sceneOf({
    begins: ['onRestored'],
    act(cluster) {
      cluster.restart('n2');
      const { lastApplied, snapshot } = cluster.state('n2');
      return { before: cluster.data('n2') === '', after: lastApplied === snapshot?.lastIndex };
    },
  }),
  install: sceneOf({
    begins: ['sendSnapshot', 'onInstallSnapshot'],
    act: (cluster) => ({ after: catchUp(cluster), before: cluster.data('n3') === '' }),
  }),
  'outdated-snapshot': sceneOf({
    act(cluster) {
      cluster.copiesOfParts = 0;
      cluster.replicate('n1', ['n3']);
      cluster.elect('n2', 'n3');
      cluster.deliverLastPart();
      return { before: cluster.state('n3').snapshot !== undefined, after: !cluster.isLeader('n1') };
    },
  }),
  chunks: sceneOf({
    begins: ['onInstallSnapshotReply'],
    chunkSize: smallParts,
    act(cluster) {
      cluster.copiesOfParts = 2;
      const hasData = catchUp(cluster);
      const [sent, installed] = ['n1', 'n3'].map((node) => cluster.state(node).snapshot?.chunks.length);
      return { after: hasData && installed === sent, before: installed !== undefined };
    },
  }),
};
