/** The addresses that a node knows for its peers: from its flags, from the cluster's configuration, and from their handshakes. */
import type { Address } from '@weekend/protocol';
import type { Identity } from '../identity/identity.ts';
import type { DiskHistory } from '../storage/disk-history.ts';
import { formatHostPort, type HostPort, parseHostPort } from './addresses.ts';

export class PeerAddresses {
  /** The address of each peer that has worked last, or else the newest one. */
  readonly #peers: Record<Address, HostPort>;
  readonly #flags: Readonly<Record<Address, HostPort>>;
  readonly #configured = new Map<Address, string>();
  readonly #announced = new Map<Address, HostPort>();
  readonly #identity: Identity;
  readonly #disk: DiskHistory;

  /** `peers`: the addresses of the flags. This class keeps them up to date. */
  constructor(peers: Record<Address, HostPort>, identity: Identity, disk: DiskHistory) {
    this.#peers = peers;
    this.#flags = { ...peers };
    this.#identity = identity;
    this.#disk = disk;
  }

  /** Adds the addresses (HOST:PORT) of the nodes that have joined the running cluster. Returns the peers that are new. */
  configure(me: Address, addresses: Readonly<Record<Address, string>> = {}): Address[] {
    const added: Address[] = [];
    for (const [peer, text] of Object.entries(addresses)) {
      const at = peer !== me && this.#configured.get(peer) !== text && parseHostPort(text);
      if (!at) continue;
      if (!this.#peers[peer]) added.push(peer);
      this.#configured.set(peer, text);
      this.#peers[peer] = at;
    }
    return added;
  }

  onAnnounced(peer: Address, at: HostPort): void {
    this.#announced.set(peer, at);
    this.#peers[peer] ??= at;
  }

  onConnected(peer: Address, at: HostPort): void {
    this.#peers[peer] = at;
  }

  /**
   * Returns the addresses to try, the most likely one first. The flags can name a proxy on purpose. So the address that a first voter
   * announces counts only if it `hasMoved`: no program, or the wrong node, listens at one of its other addresses.
   */
  list(peer: Address, hasMoved: boolean): HostPort[] {
    const announced = this.#announced.get(peer);
    const known = [
      this.#wasAdded(peer) ? announced : undefined,
      this.#peers[peer],
      this.#flags[peer],
      parseHostPort(this.#configured.get(peer) ?? ''),
      hasMoved ? announced : undefined,
    ].filter((at) => at !== undefined);
    return [...new Map(known.map((at) => [formatHostPort(at), at])).values()];
  }

  /** A node that was added can have the name of an earlier node. This node may know only the address of the earlier one. */
  #wasAdded(peer: Address): boolean {
    const [folder, { founding }] = [this.#identity.folderOf(peer), this.#identity];
    return Boolean(
      folder ? founding && folder !== founding.folders[peer] : this.#disk.positionOf(peer, '')?.generation,
    );
  }
}
