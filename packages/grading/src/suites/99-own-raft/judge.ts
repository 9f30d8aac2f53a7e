/** Watches a run from outside, and never steers it. So it judges a shortened run too. */
import type { Address, Protocol, Shape, Trace } from '@weekend/protocol';
import type { CompletedTurn, Simulation } from '@weekend/simulator';
import { handlingNode } from '@weekend/trace-view/words';
import type { Reply, Request, View } from '../../../../../solutions/99-own-raft/own-raft.ts';
import type { CheckFailed } from '../../check.ts';
import { failure } from './check.ts';
import { History } from './history.ts';
import { LogRules } from './log-rules.ts';
import { type AnyRaft, readView } from './read-view.ts';

export const isClient = (address: Address): boolean => address.startsWith('c');

export class Judge {
  readonly logs = new LogRules();
  readonly history = new History(this.logs);
  /** The View after each event, if the run is recorded. */
  readonly viewsByEvent = new WeakMap<object, View>();
  /**
   * The event of `logs.loss`, that of each node's latest snapshot, and a `Compact` that its node handles later. Each follows the previous event of its node, which shows what it
   * has changed. The trace of a long run keeps only its end.
   */
  readonly causes = new Map<string, Trace<Shape>>();
  failure: CheckFailed | undefined;
  #hasCompact = false;
  #keepsTaskRules = true;
  #view!: View;

  /** Returns the protocol of one node. It reads the View within each handler call, so that a report can show a wrong `inspect`. */
  watch(raft: AnyRaft, node: Address): Protocol<Shape> {
    const read = <State extends object>(state: State): State => {
      this.#view = readView(raft, node, state, this.history.find);
      return state;
    };
    return {
      start: (me, peers, saved, world) => {
        this.#keepsTaskRules &&= peers.length >= 2;
        return this.#keepsTaskRules ? read(raft.start(me, peers, saved, world)) : {};
      },
      onMessage: (state, from, message, world) => {
        if (isClient(from) && message.kind === 'Request')
          this.#keepsTaskRules &&= this.history.begin(message as Request);
        const result = this.#keepsTaskRules ? raft.onMessage(state, from, message, world) : undefined;
        read(state);
        return result;
      },
      onTimer(state, timer, world) {
        const result = raft.onTimer(state, timer, world);
        read(state);
        return result;
      },
    };
  }

  /** Returns a text to end the run. A shortened run that breaks the task's own rules ends without a failure. */
  afterTurn(node: Address, sim: Simulation<Shape>, { call, sends }: CompletedTurn<Shape>): string | undefined {
    if (!this.#keepsTaskRules) return 'outside the task';
    const event = sim.trace.findLast(handlingNode);
    if (event) this.viewsByEvent.set(event, this.#view);

    const sendsToPeer = sends.some(({ to }) => !isClient(to));
    const { loss } = this.logs;
    const isSnapshot = (this.#view.compacted ?? 0) !== (this.logs.views.get(node)?.compacted ?? 0);
    const whole = this.logs.restore(node, this.#view);
    this.failure ??= whole
      ? this.logs.check(node, whole, call, sendsToPeer)
      : failure('wrong-compacted', { node, value: `${this.#view.compacted}`, count: this.logs.commits.length });
    const listLast = (): Trace<Shape> => sim.trace.filter((each) => handlingNode(each) === node).slice(-2);
    if (this.logs.loss !== loss) this.causes.set('loss', listLast());
    const isCompact = call.kind === 'message' && call.message.kind === 'Compact';
    this.#hasCompact ||= isCompact;
    if (isSnapshot) this.causes.set(node, listLast());
    else if (isCompact && !this.causes.has(node)) this.causes.set(`${node} Compact`, listLast());
    for (const { to, message } of sends)
      if (isClient(to)) this.failure ??= this.history.checkReply(node, to, message as Reply);
    this.failure &&= this.noteSnapshots(this.failure);
    return this.failure?.message;
  }

  /** Returns the same failure, with a hint about snapshots if the run has one. */
  noteSnapshots(failed: CheckFailed): CheckFailed {
    if (!failed.mistake || !this.logs.hasSnapshot) return failed;
    const snapshot = this.#hasCompact ? 'requested' : 'own';
    return failure(failed.mistake.id as 'no-leader', { ...failed.mistake.values, snapshot } as never);
  }
}
