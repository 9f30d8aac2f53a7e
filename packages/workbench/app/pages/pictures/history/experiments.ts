/** Records the history of two clients on the replicas of stage 02. Client A writes, and client B reads. */
import {
  type Consistency,
  type Eventual,
  eventualNode,
  type Get,
  type PrimaryBackup,
  type Put,
  primaryNode,
} from '@weekend/consistency';
import type { Protocol } from '@weekend/protocol';
import { simulate } from '@weekend/simulator';
import type { Bar } from '../../../../server/http-types.ts';

export const recordEventual = (stage: Consistency): Bar[] => record(eventualNode(stage), 'n2');

export const recordPrimary = (stage: Consistency): Bar[] => record(primaryNode(stage), 'n1');

const requests: readonly (readonly [at: number, request: Get | Put])[] = [
  [10, { kind: 'Put', id: 0, key: 'x', value: 'red' }],
  [100, { kind: 'Get', id: 1, key: 'x' }],
  [320, { kind: 'Get', id: 2, key: 'x' }],
  [500, { kind: 'Put', id: 3, key: 'x', value: 'blue' }],
  [590, { kind: 'Get', id: 4, key: 'x' }],
  [820, { kind: 'Get', id: 5, key: 'x' }],
];

const end = 1000;

function record<Replica extends Eventual | PrimaryBackup>(node: Protocol<Replica>, readFrom: string): Bar[] {
  const replies = new Map<number, { at: number; value: unknown }>();
  const sim = simulate<Replica>({
    seed: 1,
    nodes: { n1: node, n2: node },
    network: { delay: { min: 80, max: 80 } },
    afterTurn(_node, { now }, { sends }) {
      for (const { message } of sends)
        if (message.kind === 'Reply') replies.set(message.id, { at: now, value: message.value });
      return undefined;
    },
  });
  for (const [at, request] of requests) {
    sim.run({ until: at });
    sim.inject('client', request.kind === 'Put' ? 'n1' : readFrom, request);
  }
  sim.run({ until: end });
  if (sim.failure) throw sim.failure.error;
  return requests.map(([from, request]) => {
    const { at: to, value } = replies.get(request.id) ?? { at: end, value: '?' };
    return { from, to, label: request.kind === 'Put' ? `A put ${request.value}` : `B get → ${value}` };
  });
}
