/** Lists the members of the cluster as this node knows them, from Raft and from gossip. */
import { formatHostPort, type HostPort, type NodeHandle } from '@weekend/process';
import type { Raft } from '@weekend/raft';

export interface GossipMember {
  name: string;
  address: HostPort;
  status: 'alive' | 'left' | 'failed';
  /** A suspect has missed a probe, but still counts as alive. */
  isSuspect?: boolean;
  tags?: Readonly<Record<string, string>>;
  coordinate?: Coordinate | undefined;
}

/** A network coordinate, in seconds. */
export interface Coordinate {
  vec: readonly number[];
  error: number;
  adjustment: number;
  height: number;
}

export interface Member extends GossipMember {
  /** Undefined if the node is not a member of Raft. */
  raftPort: number | undefined;
}

interface RaftServer {
  name: string;
  address: HostPort;
  isVoter: boolean;
}

/**
 * Returns all members, sorted by name. A member of Raft that gossip does not know has failed. Without gossip, a member is
 * alive while this node is connected to it.
 */
export function clusterMembers(node: NodeHandle<Raft>, gossip: readonly GossipMember[] | undefined): Member[] {
  const members = new Map<string, Member>(gossip?.map((member) => [member.name, { ...member, raftPort: undefined }]));
  for (const { name, address } of raftServers(node)) {
    const isAlive = name === node.id || (!gossip && node.isConnected(name));
    const member: GossipMember = members.get(name) ?? { name, address, status: isAlive ? 'alive' : 'failed' };
    members.set(name, { ...member, raftPort: address.port });
  }
  // A node that was removed from Raft and then stopped has not failed.
  for (const member of members.values())
    if (member.raftPort === undefined && member.status === 'failed') member.status = 'left';
  return [...members.values()].sort(byName);
}

/** Returns the voters and learners, sorted by name. */
export function raftServers(node: NodeHandle<Raft>): RaftServer[] {
  const { voters, learners } = node.description();
  return node
    .nodes()
    .map(([name, address]) => ({ name, address, isVoter: namesIn(voters).includes(name) }))
    .filter(({ name, isVoter }) => voters === undefined || isVoter || namesIn(learners).includes(name))
    .sort(byName);
}

/** Returns the leader's `host:port`, or '' if there is no leader. */
export function leaderAddress(node: NodeHandle<Raft>): string {
  const { leader } = node.description();
  const [, address] = node.nodes().find(([id]) => id === leader) ?? [];
  return address ? formatHostPort(address) : '';
}

/** Splits the field `voters` or `learners` of a node's description. */
export const namesIn = (list: unknown): string[] => (typeof list === 'string' && list !== '' ? list.split(',') : []);

const byName = (a: { name: string }, b: { name: string }): number => (a.name < b.name ? -1 : 1);
