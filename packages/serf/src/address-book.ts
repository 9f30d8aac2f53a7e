/** The addresses of the members. Members learn them from `alive` messages and from push/pull. */

import { type Status, statuses } from '@weekend/gossip';
import { formatHostPort, type HostPort } from '@weekend/process';
import type { Address } from '@weekend/protocol';
import type { Contact } from './wire.ts';

interface Entry {
  contact: Contact;
  incarnation: number;
}

export class AddressBook {
  readonly #me: Address;
  readonly #ownPort: number;
  readonly #entries = new Map<Address, Entry>();

  constructor(me: Address, contact: Contact) {
    this.#me = me;
    this.#ownPort = contact.port;
    this.#entries.set(me, { contact, incarnation: 0 });
  }

  /** A member can change its address only with a new incarnation. As in memberlist, port 0 means this member's port. */
  learn(name: Address, incarnation: number, contact: Contact): void {
    const known = this.#entries.get(name);
    if (name === this.#me || (known && incarnation <= known.incarnation)) return;
    this.#entries.set(name, { contact: { ...contact, port: contact.port || this.#ownPort }, incarnation });
  }

  contactOf(name: Address): Contact | undefined {
    return this.#entries.get(name)?.contact;
  }

  /**
   * Returns the name of the member at this address, or the address as text, such as `127.0.0.1:7946`. A new member can take
   * the address of a departed one, so the member with the best status in `members` is chosen.
   */
  nameOf(at: HostPort, members: readonly { name: Address; status: Status }[]): Address {
    const rank = (name: Address): number =>
      statuses.indexOf(members.find((each) => each.name === name)?.status ?? 'alive');
    const entries = [...this.#entries].filter(
      ([, { contact }]) => contact.host === at.host && contact.port === at.port,
    );
    const names = entries.map(([name]) => name).reverse();
    return names.sort((a, b) => rank(a) - rank(b))[0] ?? formatHostPort(at);
  }
}

/**
 * Returns whether a member can have this name here. Serf allows any name, but `constructor` and `__proto__` exist in
 * every JavaScript object, `stream/1` names a connection, and control characters would reach the terminal.
 */
export const isUsableName = (name: string): boolean => /^(?!stream\/\d+$)\P{Cc}{1,255}$/u.test(name) && !(name in {});
