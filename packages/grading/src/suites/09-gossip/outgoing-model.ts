/** §4.1: a model of the updates that one member has to send. Checks each message of the member against this model. */
import { type MemberUpdate, retransmitLimit, type Update, updatesPerMessage } from '@weekend/gossip';
import type { Address } from '@weekend/protocol';
import { check } from './check.ts';
import { formatUpdate } from './plain-events.ts';
import { entryOf, hearsUpdates, type Node, sentUpdates, update, view } from './test-members.ts';

/** A member that still sends updates after this number of messages never stops. */
const maxMessages = 1_000;

/** No published formula sends an update more often than this. */
const maxTimes = 60;

export class OutgoingModel {
  readonly #node: Node;
  readonly #limit: number;
  /** About ln n, because a member may use another formula than `retransmitLimit`. */
  readonly #minTimes: number;
  /** Each event, and the newest update about each member, with the number of messages that contained it. */
  readonly #due = new Map<string, { update: string; times: number }>();
  /** All updates that the member may send. */
  readonly #newUpdates = new Set<string>();

  constructor(node: Node) {
    this.#node = node;
    const size = Object.keys(node.state.members).length;
    this.#limit = retransmitLimit(size);
    this.#minTimes = Math.max(1, Math.floor(Math.log(size)));
  }

  /** Delivers updates in one message. Those that change something must be sent. */
  receive(...updates: Update[]): void {
    const node = this.#node;
    const before = updates.map((each) => each.kind !== 'event' && entryOf(node, each.member));
    hearsUpdates(node, 'n2', ...updates);
    for (const [i, each] of updates.entries()) {
      if (each.kind === 'event') this.#expect(each);
      else if (entryOf(node, each.member) === before[i]) this.#allowCorrection(each);
      else if (each.member === node.me && each.kind === 'alive') this.#due.delete(node.me);
      else this.expectEntryOf(each.member);
    }
    this.count();
  }

  /** Expects that the member sends what its list now says about `member`. */
  expectEntryOf(member: Address): void {
    const known = view(this.#node, member);
    if (known) this.#expect(update(known.status, member, known.incarnation, this.#node.me));
  }

  /** Pings the member. Returns whether its ack contains updates. */
  ping(from: Address = 'n2'): boolean {
    this.#node.hears(from, { kind: 'ping', sequence: 1 });
    this.count();
    return sentUpdates(this.#node).length > 0;
  }

  /** Pings the member until its acks have no updates. Then checks that it has sent each update often enough. */
  drain(): void {
    const { me: node } = this.#node;
    for (let messages = 0; this.ping(); messages++) check(messages < maxMessages, 'never-silent', { node });
    for (const due of this.#due.values()) {
      if (due.times >= this.#minTimes) continue;
      const isQueued = this.#node.state.outgoing.some(
        (item) => item?.update && formatUpdate(item.update) === due.update,
      );
      check(false, 'update-dropped', { node, ...due, limit: this.#limit, ...(isQueued && { isQueued }) });
    }
    this.#newUpdates.clear();
  }

  /** Checks and counts the updates that the member sent in its last handler call. */
  count(): void {
    const { me: node, sent } = this.#node;
    for (const { to, message } of sent) {
      const texts = (message.updates ?? []).map(formatUpdate);
      const size = { updates: texts.length, limit: updatesPerMessage };
      check(size.updates <= size.limit, 'too-many-updates', { node, ...size });
      // A member may repeat its refutation at any time, and a suspicion in each message to the suspect.
      const isLimited = (text: string): boolean =>
        !text.startsWith(`${node} is alive`) && !text.startsWith(`${to} is suspect`);
      for (const text of texts.filter(isLimited)) this.#checkIsNew(text);
      if (texts.length === updatesPerMessage && view(this.#node, to)?.status !== 'suspect') this.#checkOrder(texts);
      for (const due of this.#due.values()) {
        if (!texts.includes(due.update)) continue;
        due.times += 1;
        check(!isLimited(due.update) || due.times <= maxTimes, 'sent-too-often', { node, ...due, limit: this.#limit });
      }
    }
  }

  #checkIsNew(text: string): void {
    const [member = ''] = text.split(' ');
    const stored = view(this.#node, member) ? `${member} is ${entryOf(this.#node, member)}` : '';
    check(this.#newUpdates.has(text), 'old-news-again', { node: this.#node.me, update: text, stored });
  }

  /** Checks that a full message contains the updates that were sent least often. */
  #checkOrder(texts: readonly string[]): void {
    const all = [...this.#due.values()];
    const most = Math.max(...all.filter((due) => texts.includes(due.update)).map(({ times }) => times));
    for (const { update, times } of all)
      check(times >= most || texts.includes(update), 'update-waits', { node: this.#node.me, update });
  }

  /** Allows the member to send its own entry again if the received update is outdated. */
  #allowCorrection(received: MemberUpdate): void {
    const known = `${received.member} is ${entryOf(this.#node, received.member)}`;
    if (known !== formatUpdate(received)) this.#newUpdates.add(known);
  }

  #expect(each: Update): void {
    const text = formatUpdate(each);
    const key = each.kind === 'event' ? text : each.member;
    if (this.#due.get(key)?.update === text) return;
    this.#due.set(key, { update: text, times: 0 });
    this.#newUpdates.add(text);
  }
}
