/** The scenes of stage 02. Two replicas accept different values for the key x. The picture shows what each replica returns. */
import { type Consistency, type Eventual, eventualNode } from '@weekend/consistency';
import { simulate } from '@weekend/simulator';
import type { SceneRun, Scenes } from './scene.ts';

export const scenes: Scenes<Consistency> = {
  'newest-version': {
    begins: ['newest', 'onEventualGet', 'onEventualPut'],
    play: (stage) => readReplicas(stage, [], { '? ? ?': 'before', 'red blue null': 'after' }),
  },
  'gossip-converges': {
    begins: ['onGossipTimer', 'onGossip'],
    play: (stage) => readReplicas(stage, [500], { 'red blue null': 'before', 'blue blue blue': 'after' }),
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
