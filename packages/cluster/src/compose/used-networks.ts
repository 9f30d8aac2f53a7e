/** Finds the networks that this machine uses: its own interfaces and, if Docker may be contacted, Docker's networks. */
import { networkInterfaces } from 'node:os';
import { t } from '@weekend/messages/t';
import type Docker from 'dockerode';
import { type Subnet, showSubnet, subnetAround } from './subnet.ts';

export interface UsedNetwork {
  /** A description for messages, such as `the network bridge of Docker`. */
  owner: string;
  subnet: Subnet;
}

/** Recognizes the network of the folder's earlier compose file, which the new file may use again. */
interface OwnNetwork {
  hasLabels(labels: Record<string, string>): boolean;
  /** Decides for a bridge that Docker has not listed, whose labels are therefore unknown. */
  mayHaveSubnet(cidr: string): boolean;
}

/** The interfaces that Docker, OrbStack and Podman create for a network. */
const bridgeName = /^(br-[0-9a-f]{12}|bridge\d{3,}|(cni-)?podman\d+)$/;

/** Returns the networks in use, without the folder's own network. */
export async function findUsedNetworks(docker: Docker | undefined, own: OwnNetwork): Promise<UsedNetwork[]> {
  const used: UsedNetwork[] = [];
  const ownSubnets: string[] = [];
  for (const { Name, IPAM, Labels } of (await docker?.listNetworks()) ?? []) {
    const cidrs = (IPAM?.Config ?? []).flatMap((config) => config.Subnet ?? []);
    if (own.hasLabels(Labels ?? {})) ownSubnets.push(...cidrs);
    else used.push(...cidrs.flatMap((cidr) => toUsedNetwork(t('compose-network-of-docker', { name: Name }), cidr)));
  }

  const isOwn = (cidr: string): boolean => (docker ? ownSubnets.includes(cidr) : own.mayHaveSubnet(cidr));
  for (const [name, addresses = []] of Object.entries(networkInterfaces())) {
    const networks = addresses.flatMap(({ cidr }) => toUsedNetwork(t('compose-network-of', { name }), cidr));
    used.push(...networks.filter(({ subnet }) => !(bridgeName.test(name) && isOwn(showSubnet(subnet)))));
  }
  return used;
}

/** Returns a list with this network, or an empty list for an IPv6 address. */
function toUsedNetwork(owner: string, cidr: string | null | undefined): UsedNetwork[] {
  const subnet = cidr ? subnetAround(cidr) : undefined;
  return subnet ? [{ owner, subnet }] : [];
}
