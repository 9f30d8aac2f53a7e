/** The four kinds of replicas in stage 02 (consistency). They run the student's functions. */
import {
  type Causal,
  type Consistency,
  causalNode,
  type Eventual,
  eventualNode,
  formatCausal,
  formatEventual,
  formatPrimary,
  formatSequential,
  type Get,
  type PrimaryBackup,
  type Put,
  primaryNode,
  type Sequential,
  sequentialNode,
} from '@weekend/consistency';
import type { ClientRequest, ReplicaKind } from './replica-cluster.ts';

export const eventual = (stage: Consistency): ReplicaKind<Eventual> => ({
  node: eventualNode(stage),
  formatter: formatEventual,
  request: plain,
});

export const causal = (stage: Consistency): ReplicaKind<Causal> => ({
  node: causalNode(stage),
  formatter: formatCausal,
  request: (id, ask, after) => ({ ...plain(id, ask), after: { ...after } }),
});

export const sequential = (stage: Consistency): ReplicaKind<Sequential> => ({
  node: sequentialNode(stage),
  formatter: formatSequential,
  request: plain,
});

export const primary = (stage: Consistency): ReplicaKind<PrimaryBackup> => ({
  node: primaryNode(stage),
  formatter: formatPrimary,
  request: plain,
});

const plain = (id: number, { key, value }: ClientRequest): Get | Put =>
  value === undefined ? { kind: 'Get', id, key } : { kind: 'Put', id, key, value };
