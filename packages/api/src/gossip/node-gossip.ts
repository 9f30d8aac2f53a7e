/**
 * Runs stages 09 and 10 beside Raft, with their own state and without the disk. Gossip uses Raft's addresses with UDP. Nodes do
 * not announce an IP address as in memberlist, because a container gets another one during a partition.
 */
import { randomInt } from 'node:crypto';
import {
  type Coordinate,
  type Coordinates,
  type Gossip,
  gossipNode,
  type Membership,
  type Message,
  type State,
} from '@weekend/gossip';
import {
  createCounters,
  type Failure,
  type GossipOptions,
  type GossipTask,
  type HostPort,
  parseHostPort,
  type RunningNode,
  realClock,
  TurnLoop,
} from '@weekend/process';
import type { GossipMember } from '../cluster-members.ts';
import { GossipSocket } from './gossip-socket.ts';

type GossipProtocol = ReturnType<typeof gossipNode>;

/** The time between two attempts to reach a failed member, in milliseconds. */
const reconnectInterval = 1_000;

const stateRequest: Message = { kind: 'push-pull', members: [], time: 0, reply: true };

const consulStatus = { alive: 'alive', suspect: 'alive', dead: 'failed', left: 'left' } as const;

export class NodeGossip implements GossipTask {
  readonly #protocol: GossipProtocol;
  readonly #socket: GossipSocket;
  readonly #advertised: HostPort | undefined;
  readonly #coordinates = new Map<string, Coordinate>();
  #members: State['members'] = {};
  #loop: TurnLoop<Gossip> | undefined;

  static async load(stages: Record<string, string>, options: GossipOptions): Promise<NodeGossip> {
    const coordinates = stages.coordinates ? await loadStage<Coordinates>(stages, 'coordinates') : undefined;
    return new NodeGossip(gossipNode(await loadStage<Membership>(stages, 'gossip'), coordinates), options);
  }

  private constructor(protocol: GossipProtocol, { clusterKey, advertised }: GossipOptions) {
    this.#protocol = protocol;
    this.#socket = new GossipSocket(clusterKey);
    this.#advertised = advertised;
  }

  members(): GossipMember[] {
    return [...this.#socket.addresses].flatMap(([name, address]) => {
      const status = this.#members[name]?.status;
      if (!status) return [];
      const known = this.#coordinates.get(name);
      const coordinate = known && { ...known, vec: known.vector };
      return { name, address, status: consulStatus[status], isSuspect: status === 'suspect', coordinate };
    });
  }

  /** Gossips until the node stops, or until a stage throws. */
  async run(node: RunningNode): Promise<Failure | undefined> {
    await this.#socket.listen(node.listen, ({ from, to, message, coordinate }) => {
      if (to !== node.id) return;
      if (coordinate) this.#coordinates.set(from, coordinate);
      this.#loop?.post({ kind: 'message', from, message });
    });
    this.#socket.addresses.set(node.id, this.#advertised ?? node.listen);
    const loop = this.#createLoop(node.id);
    this.#loop = loop;
    loop.start();
    node.watch((event) => event.kind === 'connected' && void this.#exchangeState(node, event.peer));
    for (const peer of connectedPeers(node)) void this.#exchangeState(node, peer);
    const timer = setInterval(() => this.#reconnect(node), reconnectInterval);
    const failure = await Promise.race([loop.ended, node.stopped]);
    clearInterval(timer);
    loop.cut();
    this.#socket.close();
    return failure;
  }

  #createLoop(me: string): TurnLoop<Gossip> {
    return new TurnLoop<Gossip>({
      me,
      peers: [],
      protocol: this.#protocol,
      log: { saved: {}, save: () => Promise.resolve() },
      clock: realClock,
      counters: createCounters(),
      describe: ({ members, coordinates }) => {
        this.#members = members;
        if (coordinates) this.#coordinates.set(me, coordinates.own);
        return {};
      },
      release: (sends) => {
        const coordinate = this.#coordinates.get(me);
        for (const { to, text } of sends) this.#socket.send({ from: me, to, message: JSON.parse(text), coordinate });
      },
      overloaded() {},
    });
  }

  /** Contacts one node that Raft reaches and that is not alive for gossip. After a partition, no probe would find it again. */
  #reconnect(node: RunningNode): void {
    const missing = connectedPeers(node).filter((peer) => (this.#members[peer]?.status ?? 'dead') === 'dead');
    if (missing.length > 0) void this.#exchangeState(node, missing[randomInt(missing.length)] as string);
  }

  /** Looks up both addresses again, then asks each side to send its members to the other. */
  async #exchangeState(node: RunningNode, peer: string): Promise<void> {
    const at = parseHostPort(node.status().peers[peer]?.address ?? '');
    if (!at) return;
    if (this.#advertised) void this.#socket.resolve(node.id, this.#advertised);
    await this.#socket.resolve(peer, at);
    this.#socket.send({ from: node.id, to: peer, message: stateRequest });
    this.#loop?.post({ kind: 'message', from: peer, message: stateRequest });
  }
}

const connectedPeers = (node: RunningNode): string[] =>
  Object.entries(node.status().peers).flatMap(([name, { connected }]) => (connected ? name : []));

async function loadStage<Stage>(stages: Record<string, string>, name: string): Promise<Stage> {
  const stage: Stage | undefined = (await import(String(stages[name])))[name];
  if (!stage) throw new Error(`${stages[name]} exports no "${name}"`);
  return stage;
}
