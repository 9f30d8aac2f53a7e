/** The scenes of stage 02. They show what the replicas return for the key x. */
import { type Consistency, type Eventual, eventualNode, type PrimaryBackup, primaryNode } from '@weekend/consistency';
import { simulate } from '@weekend/simulator';
import type { SceneRun, Scenes, TimeBar } from '../../scenes/scene.ts';

export const scenes: Scenes<Consistency> = {
  'newest-version': {
    begins: ['newest', 'onEventualGet', 'onEventualPut'],
    play: (stage) => readReplicas(stage, [], { '? ? ?': 'before', 'red blue null': 'after' }),
  },
  'gossip-converges': {
    begins: ['onGossipTimer', 'onGossip'],
    play: (stage) => readReplicas(stage, [500], { 'red blue null': 'before', 'blue blue blue': 'after' }),
  },
  'through-the-primary': {
    begins: ['onPrimaryGet', 'onPrimaryPut', 'onReplicate', 'onReplicated'],
    play: readDuringWrite,
  },
};

const writes = [
  { at: 10, node: 'n1', value: 'red' },
  { at: 30, node: 'n2', value: 'blue' },
];

/** Reads x from all replicas after each write, and at the `laterTimes`. `outcomes` maps the last replies to the outcome. */
function readReplicas(
  stage: Consistency,
  laterTimes: readonly number[],
  outcomes: Readonly<Record<string, string>>,
): SceneRun | undefined {
  const replica = eventualNode(stage);
  const replies = new Map<number, string>();
  const sim = simulate<Eventual>({
    seed: 1,
    nodes: { n1: replica, n2: replica, n3: replica },
    network: { delay: { min: 1, max: 1 } },
    afterTurn(_node, _sim, { sends }) {
      for (const { message } of sends) if (message.kind === 'Reply') replies.set(message.id, String(message.value));
      return undefined;
    },
  });
  let lastId = 0;
  const ask = (node: string, value?: string): string => {
    const request = { id: ++lastId, key: 'x' };
    sim.inject('client', node, value ? { kind: 'Put', ...request, value } : { kind: 'Get', ...request });
    sim.run({ until: sim.now + 2 });
    return replies.get(request.id) ?? '?';
  };
  const rows = [['get x', ...sim.nodes]];
  for (const { at, node, value } of writes) {
    sim.run({ until: at });
    ask(node, value);
    rows.push([`${at} ms: put x=${value} → ${node}`, ...sim.nodes.map((each) => ask(each))]);
  }
  for (const at of laterTimes) {
    sim.run({ until: at });
    rows.push([`${at} ms`, ...sim.nodes.map((each) => ask(each))]);
  }
  const outcome = outcomes[`${rows.at(-1)?.slice(1).join(' ')}`];
  return outcome && !sim.failure ? { outcome, picture: { kind: 'table', rows } } : undefined;
}

/** Reads x from the primary during a write and after it. Each message takes 100 ms. */
function readDuringWrite(stage: Consistency): SceneRun | undefined {
  const replica = primaryNode(stage);
  const sentAt = [0, 100, 400];
  const bars: TimeBar[] = [];
  const sim = simulate<PrimaryBackup>({
    seed: 1,
    nodes: { n1: replica, n2: replica },
    network: { delay: { min: 100, max: 100 } },
    afterTurn(_node, { now }, { sends }) {
      for (const { message } of sends) {
        if (message.kind !== 'Reply') continue;
        const label = message.id === 0 ? 'put x=red' : `get x → ${message.value}`;
        bars.push({ label, from: sentAt[message.id] ?? 0, to: now + 100 });
      }
      return undefined;
    },
  });
  for (const [id, at] of sentAt.entries()) {
    sim.run({ until: at });
    sim.inject(
      `client-${id}`,
      'n1',
      id === 0 ? { kind: 'Put', id, key: 'x', value: 'red' } : { kind: 'Get', id, key: 'x' },
    );
  }
  sim.run({ until: 1000 });
  if (sim.failure) return undefined;
  if (bars.length === 0) return { outcome: 'before' };
  const groups = [{ title: 'n1', bars: bars.toSorted((a, b) => a.from - b.from) }];
  const works = bars.length === sentAt.length && bars.at(-1)?.label === 'get x → red';
  return works ? { outcome: 'after', picture: { kind: 'timeline', groups } } : undefined;
}
