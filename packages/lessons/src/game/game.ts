/** A small simulated cluster whose network is played by hand. A message that no move delivers counts as lost. */
import { type Address, NotWritten, type Trace } from '@weekend/protocol';
import { membersAt, type Raft, raftNode, type Stages, type State } from '@weekend/raft';
import { type Packet, type Simulation, simulate } from '@weekend/simulator';
import { runCalmly } from './calm.ts';
import { Client, type ClientOptions, clientAddress, type Operation } from './client.ts';
import type { Harm, HarmKind } from './harm.ts';
import { Judge } from './judge.ts';
import type { Move } from './moves.ts';

export interface Setup extends ClientOptions {
  size: number;
  seed: number;
  /** Whether a new leader appends a no-op. With it, a leader never sends an old entry alone, which Figure 8 needs. */
  hasNoOp?: boolean;
  /** Whether the values count as so large that a message has room for only one entry. */
  hasLargeValues?: boolean;
  /** Whether `calm` also waits for needless elections, which takes long. */
  watchesLeader?: boolean;
  /** For stage 07: the entries between two snapshots, and the characters in a part of a snapshot. */
  snapshots?: { compactAfter: number; chunkSize?: number };
  /** Whether stage 08 runs. */
  changesMembers?: boolean;
  /** For stage 08: the first voters. Default: all nodes. */
  voters?: readonly Address[];
  /** For stage 08. Default: false, because a player cannot see when a node would ignore a vote request. */
  mayIgnoreVoteRequests?: boolean;
  /** The kinds of harm that end the game. Default: all. */
  goal?: readonly HarmKind[];
}

/** A message between two nodes, and the number of the move that sent it. */
export interface Sent {
  packet: Packet<Raft>;
  of: number;
}

/** After this many messages, a game ends without harm. In a wrong file, each message can cause further ones. */
const maxMessages = 10_000;

/** A wrong file can begin a new snapshot each time that it finishes one. */
const maxSnapshotTurns = 50;

const waitMs = 2 * 24 * 60 * 60 * 1000;

export class Game {
  readonly setup: Setup;
  readonly nodes: readonly Address[];
  readonly sim: Simulation<Raft>;
  readonly client: Client;
  readonly judge: Judge;
  /** The moves that were possible, their numbers, and the index of the first event of each in `trace`. */
  readonly moves: Move[] = [];
  readonly numbers: number[] = [];
  readonly starts: number[] = [];
  readonly sent: Sent[] = [];
  /** The writes, by the number of the move that began them. */
  readonly writes = new Map<number, Operation>();
  #number = 0;
  #isCopying = false;
  #isUnreadable = false;

  /** Recording the trace makes a game several times slower. */
  constructor(stages: Stages, setup: Setup, record = false) {
    this.setup = setup;
    this.nodes = Array.from({ length: setup.size }, (_, i) => `n${i + 1}`);
    this.client = new Client(setup);
    this.judge = new Judge(this.client, setup.goal);
    const keyValue = setup.hasNoOp ? stages.keyValue : { ...stages.keyValue, onElected: () => undefined };
    const rules = setup.changesMembers ? stages.membership : undefined;
    const membership = rules && !setup.mayIgnoreVoteRequests ? { ...rules, ignoresVoteRequest: () => false } : rules;
    const protocol = raftNode(
      { ...stages, keyValue, membership },
      { ...setup.snapshots, voters: setup.voters, ...(setup.hasLargeValues && { maxEntriesSize: 1 }) },
    );
    this.sim = simulate<Raft>({
      seed: setup.seed,
      record,
      network: 'by hand',
      nodes: Object.fromEntries(this.nodes.map((node) => [node, protocol])),
      afterTurn: (node, sim, turn) => {
        try {
          this.judge.afterTurn(sim.state(node) as State, turn);
        } catch {
          // The state or a reply has the wrong type. The grader reports this, and the judge can say nothing about it.
          this.#isUnreadable = true;
        }
        return undefined;
      },
      onSend: (packet) => {
        const isBetweenNodes = packet.from !== clientAddress && packet.to !== clientAddress;
        if (isBetweenNodes && !this.#isCopying) this.sent.push({ packet, of: this.#number });
      },
    });
  }

  get harm(): Harm | undefined {
    const { node, error } = this.sim.failure ?? {};
    if (node && !this.isUnwritten)
      this.judge.report('crash', 'crash', { node, error: error instanceof Error ? error.message : String(error) });
    return this.judge.harm;
  }

  /** Whether the run has reached `notWritten`. It then ends without harm. */
  get isUnwritten(): boolean {
    return this.sim.failure?.error instanceof NotWritten;
  }

  get isOver(): boolean {
    const hasFailed = this.judge.harm !== undefined || this.sim.failure !== undefined;
    return hasFailed || this.#isUnreadable || this.sent.length > maxMessages;
  }

  get trace(): Trace<Raft> {
    return this.sim.trace;
  }

  /** The index in `trace` of the event that did the harm. No single event causes a lack of progress. */
  get deciding(): number | undefined {
    if (!this.harm || this.harm.kind === 'no-progress') return undefined;
    return this.trace.findLastIndex(({ kind }) => kind === 'deliver' || kind === 'timer' || kind === 'boot');
  }

  state(node: Address): State | undefined {
    return this.sim.state(node);
  }

  isLeader(node: Address): boolean {
    return this.state(node)?.role?.kind === 'leader';
  }

  /** Returns false if the move is not possible now. A move keeps its `number` while a run is shortened. */
  play(move: Move, number = this.#number + 1): boolean {
    if (this.isOver) return false;
    const [start, firstSent] = [this.trace.length, this.sent.length];
    const previous = this.#number;
    this.#number = number;
    if (!this.#play(move)) {
      this.#number = previous;
      return false;
    }
    for (const { packet } of this.sent.slice(firstSent))
      if (packet.from === packet.to && !packet.done) this.#call(packet, true);
    this.moves.push(move);
    this.numbers.push(number);
    this.starts.push(start);
    return true;
  }

  /** Sends a copy of the client's request to a node. */
  request(node: Address, operation: Operation): void {
    if (this.isOver) return;
    operation.openCopies += 1;
    operation.lastReply = undefined;
    this.sim.deliver(this.sim.inject(clientAddress, node, operation.request));
  }

  #play(move: Move): boolean {
    switch (move.do) {
      case 'timeout':
        return this.#fire(move.node, 'election');
      case 'restart':
        this.sim.crash(move.node);
        this.sim.restart(move.node);
        return true;
      case 'compact':
        return this.#compact(move.node);
      case 'remove': {
        const { version } = membersAt(this.state(move.node) as State).members;
        const request = { kind: 'ChangeMembers', change: move.do, node: move.to, version } as const;
        this.sim.deliver(this.sim.inject(clientAddress, move.node, request));
        return true;
      }
      case 'wait':
        this.sim.run({ until: this.sim.now + waitMs });
        return true;
      case 'retry': {
        const operation = this.writes.get(move.of);
        if (operation) this.request(move.node, operation);
        return operation !== undefined;
      }
      case 'call':
      case 'tell':
      case 'confirm':
      case 'query':
        return this.#deliverRequest(move.do, move.node, move.to);
      case 'late': {
        const candidates = this.#sentOnLink(move.node, move.to, [move.kind]);
        // While a run is shortened, the move that sent the message can disappear. The nearest earlier message replaces it.
        const late = candidates.findLast(({ of }) => of <= move.of) ?? candidates[0];
        if (late) this.#deliver(late.packet);
        return late !== undefined;
      }
      case 'calm':
        runCalmly(this, move.down);
        return true;
      default: {
        const operation = this.client.begin(move.do);
        if (operation.input.kind !== 'get') this.writes.set(this.#number, operation);
        this.request(move.node, operation);
        return true;
      }
    }
  }

  #compact(node: Address): boolean {
    const snapshot = this.state(node)?.snapshot;
    const isWriting = (): boolean => !this.isOver && this.state(node)?.writing !== undefined;
    if (!isWriting()) return false;
    for (let i = 0; i < maxSnapshotTurns && isWriting() && this.state(node)?.snapshot === snapshot; i++)
      this.#fire(node, 'snapshot');
    return true;
  }

  /** A leader's timer fires first, so that its request is the current one. */
  #deliverRequest(verb: 'call' | 'tell' | 'confirm' | 'query', from: Address, to: Address): boolean {
    const [isLeader, isConfirm] = [this.isLeader(from), verb === 'confirm' || verb === 'query'];
    const kinds = isConfirm ? ['ConfirmLeader'] : isLeader ? ['AppendEntries'] : ['RequestVote', 'PreVote'];
    const hasFired = isLeader && this.#fire(from, isConfirm ? 'confirm' : 'heartbeat');
    // A leader repeats a part of a snapshot only after a pause, so a part that is still on its way arrives first.
    const part = isLeader && !isConfirm ? this.#sentOnLink(from, to, ['InstallSnapshot']).at(-1)?.packet : undefined;
    const packet = part && !part.done ? part : this.#sentOnLink(from, to, kinds).at(-1)?.packet;
    if (!packet || packet.done) return hasFired;
    this.#call(packet, verb === 'call' || verb === 'confirm');
    return true;
  }

  #sentOnLink(from: Address, to: Address, kinds: readonly string[]): Sent[] {
    return this.sent.filter(
      ({ packet }) => packet.from === from && packet.to === to && kinds.includes(packet.message.kind),
    );
  }

  /** A timer can be late, but never early: the clock moves on to its time. */
  #fire(node: Address, timer: Raft['Timer']): boolean {
    const armed = this.sim.timers(node).find((running) => running.timer === timer);
    if (!armed) return false;
    if (armed.due > this.sim.now) this.sim.run({ until: armed.due });
    return this.sim.fire(node, timer);
  }

  #call(packet: Packet<Raft>, withReply: boolean): void {
    const first = this.sent.length;
    this.#deliver(packet);
    if (!withReply) return;
    for (const { packet: reply } of this.sent.slice(first)) if (reply.to === packet.from) this.#deliver(reply);
  }

  #deliver(packet: Packet<Raft>): void {
    if (this.isOver) return;
    this.#isCopying = true;
    const copy = packet.done ? this.sim.duplicate(packet) : packet;
    this.#isCopying = false;
    this.sim.deliver(copy);
  }
}

/** Plays the moves from the start, and skips those that are not possible. Their numbers are their positions. */
export function replay(stages: Stages, setup: Setup, moves: readonly Move[], record = false): Game {
  const game = new Game(stages, setup, record);
  for (const [i, move] of moves.entries()) game.play(move, i + 1);
  return game;
}
