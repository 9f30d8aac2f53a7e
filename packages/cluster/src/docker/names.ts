/** Defines the names of a cluster's Docker objects, and the labels to find them. */
import { join, relative } from 'node:path';
import { root } from '@weekend/system/paths';
import { type ClusterConfig, clusterFolder } from '../config/cluster-config.ts';

export const clusterLabel = 'raft-weekend.cluster';
/** The hash of the files from which a container's image was built. */
export const codeLabel = 'raft-weekend.code';
const homeLabel = 'raft-weekend.home';
const nodeLabel = 'raft-weekend.node';

export interface Names {
  /** The network that connects the nodes. Each node can be reached there by its id. A partition changes this network. */
  network: string;
  /** The network through which this machine reaches the status pages, also of partitioned nodes. */
  front: string;
  /** Returns the name of the network for one group during a partition. */
  side(group: number): string;
  /** Returns the name of a node's container, with which the names of its volumes begin. */
  node(id: string): string;
  labels(id?: string): Record<string, string>;
  /** Returns whether an object with these labels belongs to this cluster. */
  isOurs(labels: Readonly<Record<string, string>>): boolean;
  /**
   * Finds the objects of this cluster only. The labels contain the cluster's folder, so other repositories are not affected.
   * The name separates a renamed folder from a new one at its old path.
   */
  filters: { label: string[]; name?: string[] };
}

export function namesOf({ name, dockerName, dockerRoot = root }: ClusterConfig): Names {
  const projectName = dockerName ?? `raft-weekend-${name}`;
  const labels = { [clusterLabel]: name, [homeLabel]: join(dockerRoot, relative(root, clusterFolder(name))) };
  return {
    network: projectName,
    front: `${projectName}-front`,
    side: (group) => `${projectName}-side-${group}`,
    node: (id) => `${projectName}-${id}`,
    labels: (id) => (id === undefined ? labels : { ...labels, [nodeLabel]: id }),
    isOurs: (given) => Object.entries(labels).every(([label, value]) => given[label] === value),
    filters: {
      label: Object.entries(labels).map(([label, value]) => `${label}=${value}`),
      ...(dockerName && { name: [dockerName] }),
    },
  };
}
