/** The addresses of the members. Members learn them from `alive` messages and from push/pull. */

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
  readonly #names = new Map<string, Address>();

  constructor(me: Address, contact: Contact) {
    this.#me = me;
    this.#ownPort = contact.port;
    this.#set(me, { contact, incarnation: 0 });
  }

  /** A member can change its address only with a new incarnation. As in memberlist, port 0 means this member's port. */
  learn(name: Address, incarnation: number, contact: Contact): void {
    const known = this.#entries.get(name);
    if (name === this.#me || (known && incarnation <= known.incarnation)) return;
    this.#set(name, { contact: { ...contact, port: contact.port || this.#ownPort }, incarnation });
  }

  contactOf(name: Address): Contact | undefined {
    return this.#entries.get(name)?.contact;
  }

  /**
   * Returns the name of the member at this address. If no member is known there, returns the address as text, such as
   * `127.0.0.1:7946`.
   */
  nameOf(at: HostPort): Address {
    return this.#names.get(formatHostPort(at)) ?? formatHostPort(at);
  }

  #set(name: Address, entry: Entry): void {
    const old = this.#entries.get(name);
    if (old) this.#names.delete(formatHostPort(old.contact));
    this.#entries.set(name, entry);
    this.#names.set(formatHostPort(entry.contact), name);
  }
}

/**
 * Returns whether a member can have this name here. Serf allows any name, but `constructor` and `__proto__` exist in
 * every JavaScript object, `stream/1` names a connection, and control characters would reach the terminal.
 */
export const isUsableName = (name: string): boolean => /^(?!stream\/\d+$)\P{Cc}{1,255}$/u.test(name) && !(name in {});
