/** Finds the networks that this machine uses: its own interfaces and, if Docker may be contacted, Docker's networks. */
import { networkInterfaces } from 'node:os';
import { t } from '@weekend/messages/t';
import type Docker from 'dockerode';
import { type Subnet, subnetAround } from './subnet.ts';

export interface UsedNetwork {
  /** A description for messages, such as `the network bridge of Docker`. */
  owner: string;
  subnet: Subnet;
}

/**
 * Returns the networks in use. `isOwnNetwork` recognizes Docker networks of an earlier compose file in the same folder, which may be
 * replaced.
 */
export async function findUsedNetworks(
  docker: Docker | undefined,
  isOwnNetwork: (labels: Record<string, string>) => boolean,
): Promise<UsedNetwork[]> {
  const networks = (await docker?.listNetworks()) ?? [];
  const ownNetworks = networks.filter(({ Labels }) => isOwnNetwork(Labels ?? {}));
  const bridges = ownNetworks.map(({ Id }) => `br-${Id.slice(0, 12)}`);
  // Without Docker's list of networks, it is unknown whether a bridge belongs to an earlier compose file of the same folder. So all
  // bridges are ignored.
  const isAllowed = (name: string) => (docker ? bridges.includes(name) : /^br-[0-9a-f]{12}$/.test(name));
  return [
    ...networks
      .filter((network) => !ownNetworks.includes(network))
      .flatMap(({ Name, IPAM }) =>
        (IPAM?.Config ?? []).map((config) =>
          toUsedNetwork(t('compose-network-of-docker', { name: Name }), config.Subnet),
        ),
      ),
    ...Object.entries(networkInterfaces())
      .filter(([name]) => !isAllowed(name))
      .flatMap(([name, at]) => (at ?? []).map(({ cidr }) => toUsedNetwork(t('compose-network-of', { name }), cidr))),
  ].flat();
}

/** Returns a list with this network, or an empty list for an IPv6 address. */
function toUsedNetwork(owner: string, cidr: string | null | undefined): UsedNetwork[] {
  const subnet = cidr ? subnetAround(cidr) : undefined;
  return subnet ? [{ owner, subnet }] : [];
}
