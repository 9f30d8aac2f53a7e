/** A simulated cluster in which a script chooses which nodes communicate. All other messages are lost. */
import type { Address } from '@weekend/protocol';
import { type Message, type NodeLimits, type Raft, raftNode, type Stages, type State } from '@weekend/raft';
import { type Simulation, simulate } from '@weekend/simulator';

/** Ends an exchange between nodes that never stop replying to each other. */
const maxDeliveries = 200;

/** The time between two heartbeats of a script, in milliseconds. It is long enough for a leader to repeat a lost part. */
const pause = 1_000;

export class ScriptedCluster {
  readonly sim: Simulation<Raft>;

  /** Starts `size` nodes, and elects n1. */
  constructor(stages: Stages, size: number, limits: NodeLimits) {
    const node = raftNode(stages, limits);
    const nodes = Object.fromEntries(Array.from({ length: size }, (_, i) => [`n${i + 1}`, node]));
    this.sim = simulate<Raft>({ seed: 1, nodes, network: 'by hand' });
    this.elect('n1', ...this.sim.nodes);
    this.replicate('n1', this.sim.nodes);
  }

  /** Returns the state of a running node. Throws the error of a handler that has failed. */
  state(node: Address): State {
    if (this.sim.failure) throw this.sim.failure.error;
    return this.sim.state(node) as State;
  }

  /** Returns the keys and values of a node, as in `a=1 b=2`. */
  data(node: Address): string {
    return this.state(node)
      .kv.machine.pairs.map(({ key, value }) => `${key}=${value}`)
      .join(' ');
  }

  /** Fires the election timer of a node after a pause. Only the votes of `voters` are exchanged. */
  elect(node: Address, ...voters: Address[]): void {
    this.sim.run({ until: this.sim.now + pause });
    this.sim.fire(node, 'election');
    this.#exchange([node, ...voters], ({ kind }) => kind.startsWith('RequestVote'));
  }

  /** Lets the leader send its log to the followers, and lets all of them write their snapshots. */
  replicate(leader: Address, followers: readonly Address[], heartbeats = 3): void {
    const group = [leader, ...followers];
    for (let round = 0; round < heartbeats; round++) {
      this.sim.run({ until: this.sim.now + pause });
      this.sim.fire(leader, 'heartbeat');
      this.#exchange(group);
      for (const node of group) while (this.sim.state(node)?.writing && this.sim.fire(node, 'snapshot'));
    }
  }

  put(node: Address, key: string, value: string): void {
    const id = { session: null, seq: this.sim.messagesSent };
    const request = { kind: 'Request', id, ask: { kind: 'put', key, value, flags: 0 } } as const;
    this.sim.deliver(this.sim.inject('client', node, request));
  }

  restart(node: Address): void {
    this.sim.crash(node);
    this.sim.restart(node);
  }

  /** Delivers the messages within a group, and the replies to them. */
  #exchange(group: readonly Address[], isDelivered = (_: Message): boolean => true): void {
    for (let count = 0; count < maxDeliveries; count++) {
      const [packet] = this.sim.packets;
      if (!packet) return;
      if (group.includes(packet.from) && group.includes(packet.to) && isDelivered(packet.message))
        this.sim.deliver(packet);
      else this.sim.drop(packet);
    }
  }
}
