/**
 * Decides which blank node founds a new cluster, and when. Each blank node supports one founder. It keeps this choice while that
 * node is connected and wants to found, so that two founders do not both count it.
 */
import type { Address } from '@weekend/protocol';

/** What the flags of a node say about a new cluster. */
export interface FirstStart {
  me: Address;
  /** The first voters, sorted. */
  voters: readonly Address[];
  /** All nodes that the flags name, including this one. */
  named: readonly Address[];
}

/** What a blank node announces: the voters of its flags, and the founder that it supports. */
export interface Support {
  voters: string;
  founder: Address | undefined;
}

type Heard = ReadonlyMap<Address, { support?: Support | undefined }>;

/** Returns the support of this node: for its current founder if that is another node, otherwise for the first voter that wants to found. */
export function chooseFounder({ me, voters }: FirstStart, heard: Heard, current: Support | undefined): Support {
  const candidates = voters.filter((voter) => voter === me || supports(heard, voter, voter, voters));
  const kept = candidates.find((candidate) => candidate === current?.founder && candidate !== me);
  return { voters: String(voters), founder: kept ?? candidates[0] };
}

/**
 * Returns how many nodes support this one. A majority must be one of the voters and also of all named nodes: a first voter that
 * has lost its disk must not found a cluster alone while its flags name nodes that were added later.
 */
export function countSupport({ me, voters, named }: FirstStart, heard: Heard): 'all' | 'majority' | 'minority' {
  const isSupporter = (node: Address): boolean => node === me || supports(heard, node, me, voters);
  if (named.every(isSupporter)) return 'all';
  return hasMajority(voters, isSupporter) && hasMajority(named, isSupporter) ? 'majority' : 'minority';
}

const hasMajority = (nodes: readonly Address[], test: (node: Address) => boolean): boolean =>
  nodes.filter(test).length > nodes.length / 2;

function supports(heard: Heard, node: Address, founder: Address, voters: readonly Address[]): boolean {
  const support = heard.get(node)?.support;
  return support?.founder === founder && support.voters === String(voters);
}
