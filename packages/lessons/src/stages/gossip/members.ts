/** A few members of stage 09 whose timers a script fires. Only the member that the script names sends pings. */
import { type Gossip, gossipNode, type Membership, type Message, probeTimeout, type Status } from '@weekend/gossip';
import type { Address, Protocol } from '@weekend/protocol';
import { type Simulation, simulate } from '@weekend/simulator';
import { makeFilm } from '@weekend/trace-view/film';
import { chooseOutcome } from '../../scenes/choose-outcome.ts';
import { type Says, saysOf } from '../../scenes/says.ts';
import type { SceneRun } from '../../scenes/scene.ts';

/** Ends a run in which the members never stop replying to each other. */
const maxEvents = 1_000;

/** A member that chooses its targets at random probes each of two others within this many periods, with the scenes' seed. */
const maxPeriods = 8;

export class Members {
  readonly sim: Simulation<Gossip>;
  /** The receivers of the pings that the script's periods have sent. */
  readonly targets: Address[] = [];
  /** The index in the trace at which each beat begins. */
  readonly #starts: number[] = [];
  #situation: number | undefined;

  /** `stages` has the file of each member. All members know each other. */
  constructor(stages: readonly Membership[]) {
    const nodes = Object.fromEntries(stages.map((stage, i) => [`n${i + 1}`, knowingAll(gossipNode(stage))]));
    this.sim = simulate<Gossip>({ seed: 1, nodes, network: 'by hand', record: true });
  }

  /** Returns the status of `member` in the list of `node`. */
  status(node: Address, member: Address): Status | undefined {
    return this.sim.state(node)?.members[member]?.status;
  }

  /** Begins a beat of the film. */
  beat(): void {
    this.#starts.push(this.sim.trace.length);
  }

  /** Ends the set-up of a question. The open question shows the members as they are now. */
  endSetUp(): void {
    this.#situation = this.sim.trace.length - 1;
  }

  /** Begins a beat in which `node` begins a period. Returns the member that it pings. */
  probe(node: Address): Address | undefined {
    this.beat();
    const first = this.sim.trace.length;
    this.fire(node, 'probe');
    const ping = this.sim.trace.slice(first).find((event) => event.kind === 'send' && event.message.kind === 'ping');
    const target = ping && 'to' in ping ? ping.to : undefined;
    if (target) this.targets.push(target);
    return target;
  }

  /** Runs periods until `node` pings `target`, or pings no member. */
  probeUntil(node: Address, target: Address): void {
    for (let period = 0; period < maxPeriods; period++) if ((this.probe(node) ?? target) === target) return;
  }

  /** Fires a timer after half a period, and delivers all messages. */
  fire(node: Address, timer: Gossip['Timer']): void {
    this.sim.run({ until: this.sim.now + probeTimeout });
    this.sim.fire(node, timer);
    this.#deliverAll();
  }

  /** Ends the period of `node`. The ping of the next period is not delivered. */
  endPeriod(node: Address): void {
    this.sim.run({ until: this.sim.now + probeTimeout });
    this.sim.fire(node, 'probe');
    for (const packet of this.sim.packets) this.sim.drop(packet);
  }

  /** Begins a beat in which a message arrives. */
  send(from: Address, to: Address, message: Message): void {
    this.beat();
    this.sim.deliver(this.sim.inject(from, to, message));
  }

  /** Begins a beat in which the client sends a command. */
  command(node: Address, message: Message): void {
    this.send('client', node, message);
    this.#deliverAll();
  }

  /** Returns the first outcome that is true, with the film. `deciding` is an index in the trace. Default: the last beat. */
  finish(
    outcomes: (says: Says) => Readonly<Record<string, boolean>>,
    facts: readonly string[],
    focus: Address = 'n1',
    deciding?: number,
  ): SceneRun | undefined {
    if (this.sim.failure || this.sim.trace.length >= maxEvents) return undefined;
    const film = makeFilm(this.sim.trace, { starts: this.#starts, facts, focus, deciding, situation: this.#situation });
    return chooseOutcome(outcomes(saysOf(film)), { kind: 'film', film });
  }

  #deliverAll(): void {
    while (this.sim.trace.length < maxEvents) {
      const packet = this.sim.packets.find(({ to }) => !this.sim.nodes.includes(to) || !this.sim.isPaused(to));
      if (!packet) return;
      this.sim.deliver(packet);
    }
  }
}

/** Returns a member that knows all others from the start, and counts the pings that it receives. */
export const knowingAll = (node: Protocol<Gossip>): Protocol<Gossip> => ({
  ...node,
  start(me, peers, saved, world) {
    const state = node.start(me, [], saved, world);
    for (const peer of peers) state.members[peer] = { status: 'alive', incarnation: 1, accusers: [] };
    return Object.assign(state, { pings: 0 });
  },
  onMessage(state, from, message, world) {
    if (message.kind === 'ping') Reflect.set(state, 'pings', Reflect.get(state, 'pings') + 1);
    return node.onMessage(state, from, message, world);
  },
});
