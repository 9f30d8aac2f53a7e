/** Translates between the messages of stage 09 and those of memberlist. */
import type { Command, Message, Update } from '@weekend/gossip';
import type { Address } from '@weekend/protocol';
import { type AddressBook, isUsableName } from './address-book.ts';
import type { WireMessage } from './wire.ts';

type KnownMessage = Exclude<WireMessage, { kind: 'other' }>;

/**
 * Translates a message of stage 09 to memberlist's messages, which are sent in one packet. Leaves out what the receiver
 * cannot use, such as a member without an address.
 */
export function toWire(me: Address, to: Address, message: Message, book: AddressBook): KnownMessage[] {
  const updates = (message.updates ?? []).flatMap((update) => updateToWire(update, book));
  return [...commandToWire(me, to, message, book), ...updates];
}

function commandToWire(me: Address, to: Address, message: Command, book: AddressBook): KnownMessage[] {
  const own = book.contactOf(me);
  const from = own && { from: { name: me, at: own } };
  switch (message.kind) {
    case 'ping':
      // The receiver ignores a ping for another name. An empty name means any member.
      return [{ kind: 'ping', sequence: message.sequence, target: book.contactOf(to) ? to : '', ...from }];
    case 'ack':
      return [
        { kind: 'ack', sequence: message.sequence, ...(message.coordinate && { coordinate: message.coordinate }) },
      ];
    case 'indirect-ping': {
      const at = book.contactOf(message.target);
      return at ? [{ kind: 'indirect-ping', sequence: message.sequence, target: message.target, at, ...from }] : [];
    }
    case 'gossip':
      return [];
    case 'push-pull':
    case 'leave':
    case 'send-event':
      // Sends nothing: push/pull uses TCP, and the other kinds come from clients and are never sent to a member.
      return [];
    default:
      return message satisfies never;
  }
}

function updateToWire(update: Update, book: AddressBook): KnownMessage[] {
  switch (update.kind) {
    case 'event':
      return [update];
    case 'alive': {
      const contact = book.contactOf(update.member);
      return contact ? [{ kind: 'alive', member: update.member, incarnation: update.incarnation, contact }] : [];
    }
    case 'suspect':
    case 'dead':
      return [{ ...update, kind: update.kind }];
    case 'left':
      // Uses `dead`, because memberlist has no message for leaving: a member that declares itself dead has left.
      return [{ ...update, kind: 'dead', from: update.member }];
    default:
      return update satisfies never;
  }
}

/** Returns the messages in a packet. The first one contains all updates. */
export function fromWire(me: Address, parts: readonly WireMessage[], book: AddressBook): Message[] {
  const updates = parts.flatMap((part) => updateFromWire(part, book));
  const [first = { kind: 'gossip' as const }, ...others] = parts.flatMap((part) => commandFromWire(me, part));
  return [{ ...first, ...(updates.length > 0 && { updates }) }, ...others];
}

function commandFromWire(me: Address, part: WireMessage): Command[] {
  switch (part.kind) {
    case 'ping':
      return part.target === me || part.target === '' ? [{ kind: 'ping', sequence: part.sequence }] : [];
    case 'indirect-ping':
      return isUsableName(part.target) ? [{ kind: 'indirect-ping', sequence: part.sequence, target: part.target }] : [];
    case 'ack':
      return [part];
    default:
      return [];
  }
}

function updateFromWire(part: WireMessage, book: AddressBook): Update[] {
  switch (part.kind) {
    case 'alive':
      if (!isUsableName(part.member)) return [];
      book.learn(part.member, part.incarnation, part.contact);
      return [{ kind: 'alive', member: part.member, incarnation: part.incarnation, from: part.member }];
    case 'suspect':
    case 'dead': {
      // As in memberlist, a report about an unknown member is ignored.
      if (!book.contactOf(part.member) || !isUsableName(part.from)) return [];
      const hasLeft = part.kind === 'dead' && part.from === part.member;
      return [{ ...part, kind: hasLeft ? 'left' : part.kind }];
    }
    case 'event':
      return [part];
    default:
      return [];
  }
}
