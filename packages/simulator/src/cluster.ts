/** Runs the handlers of the nodes and applies their effects. */
import {
  type Address,
  applySaves,
  type Call,
  copyPlainData,
  runHandler,
  type Shape,
  type TimerChange,
  Turn,
  type TurnEvent,
} from '@weekend/protocol';
import { attachCalls, nextCallNumber } from '@weekend/protocol/execution';
import { microsNotBefore, millis } from './clock.ts';
import { toTracedMessage } from './message-network.ts';
import type { Node, Timer } from './node.ts';
import type { Packet } from './packet.ts';
import type { Parts } from './parts.ts';
import type { Timeline } from './timeline.ts';

/** A completed handler call and its effects. */
export interface CompletedTurn<S extends Shape> extends Pick<Turn<S>, 'saves' | 'sends' | 'timers'> {
  readonly call: Call<S>;
}

/** A handler threw an error, and its node stopped. */
export interface Failure {
  node: Address;
  error: unknown;
}

interface Judged<S extends Shape> extends Parts<S> {
  afterTurn: ((node: Node<S>, completedTurn: CompletedTurn<S>) => void) | undefined;
}

export class Cluster<S extends Shape> {
  turns = 0;
  messagesSent = 0;
  readonly failures: Failure[];
  readonly #parts: Judged<S>;
  readonly #timeline: Timeline<S>;

  constructor(parts: Judged<S>, failures: Failure[] = []) {
    this.#parts = parts;
    this.#timeline = parts.timeline;
    this.failures = failures;
  }

  fork(parts: Judged<S>): Cluster<S> {
    const fork = new Cluster(parts, [...this.failures]);
    fork.turns = this.turns;
    fork.messagesSent = this.messagesSent;
    return fork;
  }

  node(address: Address): Node<S> {
    const { nodes } = this.#parts;
    const node = nodes.get(address);
    if (!node) throw new RangeError(`${address} is not in the cluster, which is ${[...nodes.keys()].join(', ')}`);
    return node;
  }

  boot(node: Node<S>): void {
    const peers = node.cluster.filter((address) => address !== node.address);
    const event = this.#timeline.record?.({
      kind: 'boot' as const,
      node: node.address,
      saved: copyPlainData(node.disk),
    });
    this.#turn(node, { kind: 'start', me: node.address, peers, saved: copyPlainData(node.disk) }, event);
  }

  /** Delivers a message to its receiver. */
  arrive(packet: Packet<S>): void {
    const { nodes, post } = this.#parts;
    const node = nodes.get(packet.to);
    if (node === undefined) post.lose(packet, 'down');
    else if (node.paused) node.waiting.push(packet);
    else if (post.links.isCut(packet.from, packet.to)) post.lose(packet, 'cut');
    else if (node.state === undefined) post.lose(packet, 'down');
    else {
      post.remove(packet);
      const event = this.#timeline.record?.({ kind: 'deliver' as const, ...toTracedMessage(packet) });
      this.#turn(node, { kind: 'message', from: packet.from, message: packet.message }, event);
    }
  }

  /** Fires a timer that is due. */
  fireTimer(timer: Timer<S>): void {
    const { node, name } = timer;
    timer.queuedAt = Number.POSITIVE_INFINITY;
    if (node.paused) {
      node.waiting.push(timer);
      return;
    }
    timer.armed = false;
    const event = this.#timeline.record?.({ kind: 'timer' as const, node: node.address, timer: name });
    this.#turn(node, { kind: 'timer', timer: name }, event);
  }

  crash(node: Node<S>, lost: { unsaved?: number; unsent?: number } = {}): void {
    node.forget();
    this.#timeline.record?.({ kind: 'crash' as const, node: node.address, ...lost });
  }

  #turn(node: Node<S>, call: Call<S>, event: TurnEvent<S> | undefined): void {
    this.turns++;
    const turn = new Turn<S>(millis(node.clock.at(this.#timeline.now)), node.draw);
    const firstCall = nextCallNumber();
    // The receiver may change its message. A repetition of the packet, and `afterTurn`, need the message that was sent.
    const ownCall = call.kind === 'message' ? { ...call, message: copyPlainData(call.message) } : call;
    try {
      const state = runHandler(node.protocol, node.state, ownCall, turn);
      this.#checkReceivers(node, turn);
      if (!this.#save(node, turn)) return;
      node.state = state;
    } catch (error) {
      this.#fail(node, error);
      return;
    } finally {
      attachCalls(event, firstCall);
    }
    if (!this.#send(node, turn)) return;
    for (const change of turn.timers) this.#setTimer(node, change);
    if (event) event.state = copyPlainData(node.state);
    this.#parts.afterTurn?.(node, { call, saves: turn.saves, sends: turn.sends, timers: turn.timers });
  }

  #fail(node: Node<S>, error: unknown): void {
    node.forget();
    this.failures.push({ node: node.address, error });
    const text = error instanceof Error ? error.message : String(error);
    this.#timeline.record?.({ kind: 'throw' as const, node: node.address, error: text });
  }

  #checkReceivers(node: Node<S>, { sends }: Turn<S>): void {
    if (node.protocol.dynamicMembers) return;
    for (const { to, message } of sends)
      if (!this.#parts.nodes.has(to) && !this.#parts.post.externalSenders.has(to))
        throw new RangeError(`Cannot send ${message.kind} to ${to}: the cluster is ${node.cluster.join(', ')}`);
  }

  /** Returns whether the node is still running. */
  #save(node: Node<S>, { saves, sends }: Turn<S>): boolean {
    if (saves.length === 0) return true;
    if (node.reachCrashPoint('before', 'save')) {
      this.crash(node, { unsaved: saves.length, unsent: sends.length });
      return false;
    }
    applySaves(node.disk, saves);
    for (const changes of saves)
      this.#timeline.record?.({ kind: 'save' as const, node: node.address, changes: copyPlainData(changes) });
    const crashes = node.reachCrashPoint('after', 'save');
    if (crashes) this.crash(node, { unsent: sends.length });
    return !crashes;
  }

  /** Returns whether the node is still running. */
  #send(node: Node<S>, { sends }: Turn<S>): boolean {
    let unsent = sends.length;
    for (const { to, message } of sends) {
      if (node.reachCrashPoint('before', 'send')) {
        this.crash(node, { unsent });
        return false;
      }
      const packet = this.#parts.post.createPacket(node.address, to, message);
      this.messagesSent++;
      unsent--;
      this.#timeline.record?.({ kind: 'send' as const, ...toTracedMessage(packet) });
      this.#parts.post.send(packet);
      if (node.reachCrashPoint('after', 'send')) {
        this.crash(node, { unsent });
        return false;
      }
    }
    return true;
  }

  #setTimer(node: Node<S>, { timer: name, range }: TimerChange<S>): void {
    const timer = node.timer(name);
    timer.armed = range !== undefined;
    if (!range) return;
    timer.setAt = node.clock.at(this.#timeline.now);
    timer.min = range.min;
    timer.max = range.max;
    timer.dueByClock = timer.setAt + node.delays.between(microsNotBefore(range.min), microsNotBefore(range.max));
    timer.due = node.clock.realTimeOf(timer.dueByClock);
    this.#timeline.await(timer);
  }
}
