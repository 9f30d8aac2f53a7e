/** Stores which nodes can send to which. Each direction is a separate link. */
import type { Address } from '@weekend/protocol';

export class Links {
  /** For each node, the nodes to which it cannot send. */
  readonly #cut: ReadonlyMap<Address, Set<Address>>;

  constructor(cluster: readonly Address[], earlier?: ReadonlyMap<Address, Set<Address>>) {
    this.#cut = new Map(cluster.map((address) => [address, new Set(earlier?.get(address))]));
  }

  fork(): Links {
    return new Links([...this.#cut.keys()], this.#cut);
  }

  /** Links from and to addresses outside the cluster are never cut. */
  isCut(from: Address, to: Address): boolean {
    return this.#cut.get(from)?.has(to) ?? false;
  }

  cut(from: Address, to: Address): void {
    this.#set(from, to, true);
  }

  join(from: Address, to: Address): void {
    this.#set(from, to, false);
  }

  /** Cuts exactly the links between groups. Nodes that are not listed form one more group. Returns all groups. */
  partition(named: readonly (readonly Address[])[]): Address[][] {
    const rest = [...this.#cut.keys()].filter((address) => !named.some((group) => group.includes(address)));
    const groups = [...named, rest].filter((group) => group.length > 0).map((group) => [...group]);
    const unknownNodes = groups.flat().filter((address) => !this.#cut.has(address));
    if (unknownNodes.length > 0)
      throw new RangeError(`Cannot partition: ${unknownNodes.join(', ')} is not in the cluster`);
    const groupOf = (address: Address) => groups.findIndex((group) => group.includes(address));
    for (const from of this.#cut.keys())
      for (const to of this.#cut.keys()) this.#set(from, to, groupOf(from) !== groupOf(to));
    return groups;
  }

  heal(): void {
    for (const receivers of this.#cut.values()) receivers.clear();
  }

  #set(from: Address, to: Address, isCut: boolean): void {
    const receivers = this.#cut.get(from);
    if (!receivers || !this.#cut.has(to))
      throw new RangeError(`Cannot cut or join ${from} -> ${to}: the cluster is ${[...this.#cut.keys()].join(', ')}`);
    if (isCut) receivers.add(to);
    else receivers.delete(to);
  }
}
