/** The board's side of the tables. It passes on the bytes between the nodes of each table, and runs no code of students. */
import { randomBytes } from 'node:crypto';
import type { Socket } from 'node:net';
import { isSignedBy } from '../identity.ts';
import type { Members } from '../members.ts';
import { linkLimits, openLink } from './link.ts';
import {
  type BoardMessage,
  type LaptopMessage,
  type NodeView,
  nodeId,
  type Packet,
  parseLaptopMessage,
  type SeatRequest,
  seatProof,
  type TableRefusal,
  tableLimits,
} from './messages.ts';
import type { Rounds } from './rounds.ts';

/** A connected laptop that has proved its key. */
interface Laptop extends SeatRequest {
  socket: Socket;
  send(message: BoardMessage): void;
  view?: NodeView | undefined;
}

export interface TableView {
  table: number;
  /** The nodes of the round. Empty before the first start. `view` is missing while the laptop is away. */
  seats: { node: string; publicKey: string | null; name: string; isCut: boolean; view: NodeView | undefined }[];
  /** The names of the connected students who are not in the round. */
  waiting: string[];
  /** How many more students must connect before the table can start. */
  missing: number;
}

const proofTimeoutMs = 5_000;

export class Tables {
  /** Called after each change of `view()`. */
  onChange: () => void = () => {};
  readonly #rounds: Rounds;
  readonly #members: Members;
  /** By public key. */
  readonly #laptops = new Map<string, Laptop>();
  /** The public keys of the laptops that the mentor has cut off. */
  readonly #cut = new Set<string | null>();

  constructor(rounds: Rounds, members: Members) {
    this.#rounds = rounds;
    this.#members = members;
  }

  /** Takes over a connection after its HTTP upgrade. */
  accept(socket: Socket): void {
    const nonce = randomBytes(16).toString('base64url');
    const deadline = setTimeout(() => socket.destroy(), proofTimeoutMs);
    let laptop: Laptop | undefined;
    const send = openLink<LaptopMessage, BoardMessage>(socket, {
      parse: parseLaptopMessage,
      bytesPerSecond: linkLimits.bytesPerSecond,
      onMessage: (message) => {
        if (laptop) return this.#receive(laptop, message);
        if (message.kind !== 'seat') return void socket.destroy();
        laptop = { ...message, socket, send };
        const refusal = this.#findRefusal(message, nonce);
        if (refusal) return refuse(laptop, refusal);
        clearTimeout(deadline);
        this.#seat(laptop);
      },
    });
    socket.on('close', () => {
      clearTimeout(deadline);
      if (!laptop || this.#laptops.get(laptop.publicKey) !== laptop) return;
      this.#laptops.delete(laptop.publicKey);
      this.onChange();
    });
    send({ kind: 'challenge', nonce });
  }

  /** Starts a new, empty cluster of the connected students. Returns false if they are too few. */
  start(table: number): boolean {
    const laptops = this.#laptopsAt(table);
    if (laptops.length < tableLimits.minSeats) return false;
    const publicKeys = laptops.map(({ publicKey }) => publicKey);
    this.#rounds.start(
      table,
      publicKeys.sort((a, b) => this.#nameOf(a).localeCompare(this.#nameOf(b))),
    );
    for (const laptop of laptops) {
      this.#cut.delete(laptop.publicKey);
      this.#announceRound(laptop);
    }
    this.onChange();
    return true;
  }

  /** Laptops that are cut off reach only each other, so the mentor can also partition a table. */
  setCut(publicKey: string, isCut: boolean): void {
    if (this.#cut.has(publicKey) === isCut || !this.#members.has(publicKey)) return;
    if (isCut) this.#cut.add(publicKey);
    else this.#cut.delete(publicKey);
    const laptop = this.#laptops.get(publicKey);
    if (laptop) this.#reconnect(laptop);
    this.onChange();
  }

  unseat(publicKey: string): void {
    const laptop = this.#laptops.get(publicKey);
    if (laptop) refuse(laptop, 'not-joined');
    this.#laptops.delete(publicKey);
    this.#rounds.unseat(publicKey);
    this.onChange();
  }

  /** Returns the tables that have a connected laptop. */
  view(): TableView[] {
    const tables = new Set([...this.#laptops.values()].map(({ table }) => table));
    return [...tables]
      .sort((a, b) => a - b)
      .map((table) => {
        const [laptops, publicKeys] = [this.#laptopsAt(table), this.#rounds.of(table)?.publicKeys ?? []];
        const seats = publicKeys.map((publicKey, i) => ({
          node: nodeId(i),
          publicKey,
          name: this.#nameOf(publicKey),
          isCut: this.#cut.has(publicKey),
          view: laptops.find((laptop) => laptop.publicKey === publicKey)?.view,
        }));
        const waiting = laptops
          .filter((laptop) => !this.#nodeOf(laptop))
          .map(({ publicKey }) => this.#nameOf(publicKey));
        return { table, seats, waiting, missing: Math.max(0, tableLimits.minSeats - laptops.length) };
      });
  }

  #findRefusal({ publicKey, signature, table }: SeatRequest, nonce: string): TableRefusal | undefined {
    if (!this.#members.has(publicKey) || !isSignedBy(publicKey, seatProof(nonce, table), signature))
      return 'not-joined';
    // The seats of sleeping laptops stay reserved.
    const connected = this.#laptopsAt(table).map((laptop) => laptop.publicKey);
    const taken = new Set([...connected, ...(this.#rounds.of(table)?.publicKeys ?? []).filter((key) => key !== null)]);
    return taken.size >= tableLimits.maxSeats && !taken.has(publicKey) ? 'full' : undefined;
  }

  #seat(laptop: Laptop): void {
    const earlier = this.#laptops.get(laptop.publicKey);
    if (earlier && earlier.instanceId !== laptop.instanceId) refuse(earlier, 'replaced');
    else earlier?.socket.destroy();
    this.#laptops.set(laptop.publicKey, laptop);
    this.#reconnect(laptop);
    this.onChange();
  }

  /** Ends the connections from and to this laptop's node, because they have lost bytes. The nodes open new ones. */
  #reconnect(laptop: Laptop): void {
    const node = this.#nodeOf(laptop);
    const all = this.#rounds.of(laptop.table)?.publicKeys.map((_, i) => nodeId(i)) ?? [];
    if (node)
      for (const each of this.#laptopsAt(laptop.table))
        each.send({ kind: 'reset', peers: each === laptop ? all : [node] });
    this.#announceRound(laptop);
  }

  #announceRound(laptop: Laptop): void {
    const [round, me] = [this.#rounds.of(laptop.table), this.#nodeOf(laptop)];
    const { id = '', clusterKey = '', publicKeys = [] } = round ?? {};
    const names = publicKeys.map((publicKey) => this.#nameOf(publicKey));
    const isCut = this.#cut.has(laptop.publicKey);
    laptop.send(me ? { kind: 'round', id, clusterKey, names, me, isCut } : { kind: 'waiting', isRunning: id !== '' });
  }

  #receive(laptop: Laptop, message: LaptopMessage): void {
    if (message.kind === 'packet') this.#relay(laptop, message);
    if (message.kind !== 'view') return;
    laptop.view = message;
    this.onChange();
  }

  #relay(from: Laptop, packet: Packet): void {
    const sender = this.#nodeOf(from);
    const publicKey = this.#rounds.of(from.table)?.publicKeys.find((_, i) => nodeId(i) === packet.peer);
    const to = this.#laptops.get(publicKey ?? '');
    if (sender && to?.table === from.table && this.#cut.has(from.publicKey) === this.#cut.has(to.publicKey))
      to.send({ ...packet, peer: sender });
  }

  #nodeOf({ table, publicKey }: Laptop): string | undefined {
    const index = this.#rounds.of(table)?.publicKeys.indexOf(publicKey) ?? -1;
    return index < 0 ? undefined : nodeId(index);
  }

  #laptopsAt(table: number): Laptop[] {
    return [...this.#laptops.values()].filter((laptop) => laptop.table === table);
  }

  #nameOf(publicKey: string | null): string {
    return this.#members.get(publicKey ?? '')?.name ?? '';
  }
}

function refuse({ send, socket }: Laptop, reason: TableRefusal): void {
  send({ kind: 'refused', reason });
  socket.destroySoon();
}
