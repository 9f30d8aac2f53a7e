/** Reads the members as one node's gossip sees them, like `consul members`. */
import type { NodeConfig } from '../config/cluster-config.ts';

const statusNames: Record<number, string> = { 1: 'alive', 3: 'left', 4: 'failed' };

/** Returns the status of each member by its name, or no members if the node does not respond. */
export async function readGossipMembers({ http }: Pick<NodeConfig, 'http'>): Promise<Record<string, string>> {
  const members = await fetch(`http://127.0.0.1:${http}/v1/agent/members`, { signal: AbortSignal.timeout(5_000) })
    .then((response) => response.json() as Promise<{ Name: string; Status: number }[]>)
    .catch(() => []);
  return Object.fromEntries(members.map(({ Name, Status }) => [Name, String(statusNames[Status])]));
}
