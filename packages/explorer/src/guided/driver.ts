/** Applies steps to a simulated cluster, and records them. If any steps are removed, the rest is still a possible run. */
import { type Address, copyPlainData, type Millis, type Shape } from '@weekend/protocol';
import type { Packet, Simulation } from '@weekend/simulator';
import { type Injection, listRequests } from '../options.ts';
import type { Model } from './model.ts';
import type { SentMessages } from './sent-messages.ts';

export type Step =
  /** Delivers a message, or repeats it if it has arrived before. */
  | { kind: 'deliver'; packet: Packet<Shape> }
  | { kind: 'request'; node: Address; request: Injection<Shape> }
  /** Fires the node's next timer. */
  | { kind: 'timer'; node: Address }
  | { kind: 'wait'; duration: Millis }
  | Crash;

/** After a `crash`, the node restarts at once. After a `stop`, it never restarts. */
export interface Crash {
  kind: 'crash' | 'stop';
  node: Address;
  /** Up to this many messages of the node's last handler call have not left it. */
  unsent?: number;
  /** The node was handling the next message from this sender. */
  handlingFrom?: Address;
}

export interface NextTimer {
  node: Address;
  timer: string;
  /** Negative if the timer is overdue. */
  dueIn: Millis;
}

export class Driver {
  readonly model: Model;
  readonly sim: Simulation<Shape>;
  readonly sent: SentMessages;
  readonly readPast: () => object;
  readonly steps: Step[] = [];
  /** Contains each injection as often as its client can still send it. */
  readonly unsentRequests: Injection<Shape>[];

  constructor(model: Model, sim: Simulation<Shape>, sent: SentMessages, readPast: () => object) {
    this.model = model;
    this.sim = sim;
    this.sent = sent;
    this.readPast = readPast;
    this.unsentRequests = listRequests(model.injections ?? []);
  }

  get hasFailed(): boolean {
    return this.sim.broken !== undefined || this.sim.failure !== undefined;
  }

  /** Does nothing after the run has failed. */
  apply(step: Step): void {
    if (this.hasFailed) return;
    this.steps.push(step);
    switch (step.kind) {
      case 'deliver':
        for (const packet of this.sent.dueWith(step.packet)) if (!this.hasFailed) this.#deliver(packet);
        break;
      case 'request':
        this.#request(step.request.to ?? step.node, step.request);
        break;
      case 'timer':
        this.#fireTimer(step.node);
        break;
      case 'wait':
        this.sim.run({ until: this.sim.now + step.duration });
        break;
      case 'crash':
      case 'stop':
        this.#crash(step);
        break;
      default:
        step satisfies never;
    }
  }

  /** Returns the timer that is due first on these nodes. */
  findNextTimer(nodes: readonly Address[]): NextTimer | undefined {
    let next: NextTimer | undefined;
    for (const node of nodes)
      for (const { timer, due } of this.sim.timers(node)) {
        const dueIn = due - this.sim.clock(node);
        if (!next || dueIn < next.dueIn) next = { node, timer, dueIn };
      }
    return next;
  }

  #deliver(packet: Packet<Shape>): void {
    if (packet.done) {
      this.#deliverUnlisted(this.sim.duplicate(packet));
      return;
    }
    // The receiver may change its message, but a later repetition must have the original content.
    const message = copyPlainData(packet.message);
    this.sent.beginCall(packet.to);
    this.sim.deliver(packet);
    Object.assign(packet, { message });
  }

  #request(node: Address, request: Injection<Shape>): void {
    const position = this.unsentRequests.indexOf(request);
    if (position >= 0) this.unsentRequests.splice(position, 1);
    this.#deliverUnlisted(this.sim.inject(request.from, node, request.message));
  }

  /** Delivers a request or a copy that was just created. No later step can repeat it. */
  #deliverUnlisted(packet: Packet<Shape>): void {
    this.sent.removeLast();
    this.sent.beginCall(packet.to);
    this.sim.deliver(packet);
  }

  #fireTimer(node: Address): void {
    const next = this.findNextTimer([node]);
    if (!next) return;
    // With fractions of a millisecond, a rounding error could make `world.now >= deadline` false when the timer fires.
    this.sim.run({ until: this.sim.now + Math.ceil(next.dueIn) });
    this.sent.beginCall(node);
    this.sim.fire(node, next.timer);
  }

  #crash({ kind, node, unsent = 0, handlingFrom }: Crash): void {
    const lost = handlingFrom ? this.sent.waitingOn(handlingFrom, node).slice(0, 1) : this.sent.lastOf(node, unsent);
    this.sim.crash(node);
    for (const packet of lost) this.sim.drop(packet);
    this.sent.beginCall(node);
    if (kind === 'crash') this.sim.restart(node);
  }
}
