/**
 * Converts the message with which two members exchange their full state, between the formats of stage 09 and of
 * memberlist.
 */
import type { Message } from '@weekend/gossip';
import type { Address } from '@weekend/protocol';
import { type AddressBook, isUsableName } from './address-book.ts';
import type { PushPull } from './push-pull.ts';

type PushPullMessage = Extract<Message, { kind: 'push-pull' }>;

/** Leaves out members without an address, because they cannot be reached. */
export function toPushPull(
  message: PushPullMessage,
  serfState: Pick<PushPull, 'memberTime' | 'events'>,
  book: AddressBook,
): PushPull {
  const members = message.members.flatMap(({ member, kind, incarnation }) => {
    const contact = book.contactOf(member);
    return contact ? [{ name: member, status: kind, incarnation, contact }] : [];
  });
  return { isJoin: message.reply, members, ...serfState, eventTime: message.time };
}

/**
 * `reply`: whether the sender expects this node's state. `me` becomes `from` in all updates, because the received state does
 * not say which member reported a status.
 */
export function fromPushPull(me: Address, state: PushPull, reply: boolean, book: AddressBook): PushPullMessage {
  const members = state.members.filter(({ name }) => isUsableName(name));
  for (const { name, incarnation, contact } of members) book.learn(name, incarnation, contact);
  return {
    kind: 'push-pull',
    members: members.map(({ name, status, incarnation }) => ({ kind: status, member: name, incarnation, from: me })),
    time: state.eventTime,
    reply,
    updates: state.events,
  };
}
