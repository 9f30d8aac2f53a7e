/**
 * The board's side of the tables. It passes on the bytes between the nodes of each table, because classroom firewalls block direct
 * connections. It runs no code of students, and checks no message: a wrong reply often causes an error on a correct node, so the board
 * could blame the wrong student. Instead, each laptop runs a file only if its exact text has passed.
 */
import { randomBytes } from 'node:crypto';
import type { Socket } from 'node:net';
import { isOldLeader } from '@weekend/trace-view/symbols';
import { isSignedBy } from '../identity.ts';
import { type Members, withUniqueNames } from '../members.ts';
import { tableLimits } from './limits.ts';
import { linkLimits, openLink } from './link.ts';
import {
  type BoardMessage,
  type LaptopMessage,
  type NodeView,
  nodeId,
  type Packet,
  parseLaptopMessage,
  type Round,
  type SeatRequest,
  seatProof,
  type TableRefusal,
  type Waiting,
} from './messages.ts';
import type { Rounds } from './rounds.ts';

/** A connected laptop that has proved its key. */
interface Laptop extends SeatRequest {
  socket: Socket;
  send(message: BoardMessage): void;
  view?: NodeView | undefined;
  /** The last round or waiting state that the laptop has received, as JSON. */
  announced?: string;
}

export interface TableView {
  table: number;
  /** The nodes of the round. Empty before the first start, and when all of its laptops have left. `view` is missing while the laptop is away. */
  seats: { node: string; publicKey: string | null; name: string; isCut: boolean; view: NodeView | undefined }[];
  /** The node that leads. Missing if there is none, or only an old leader. */
  leader: string | undefined;
  /** The names of the connected students who are not in the round. */
  waiting: string[];
  /** How many more students must connect before the table can start. */
  missing: number;
}

type NameOf = (publicKey: string | null) => string;

/** A laptop must prove its key within this time. Otherwise, the board closes the connection, and `cluster join` tries again. */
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
      this.#announce();
    });
    send({ kind: 'challenge', nonce });
  }

  /** Starts a new, empty cluster of the connected students. Returns false if they are too few. */
  start(table: number): boolean {
    const laptops = this.#laptopsAt(table);
    if (laptops.length < tableLimits.minSeats) return false;
    const nameOf = this.#names();
    const publicKeys = laptops.slice(0, tableLimits.maxSeats).map(({ publicKey }) => publicKey);
    this.#rounds.start(
      table,
      publicKeys.sort((a, b) => nameOf(a).localeCompare(nameOf(b))),
    );
    // These laptops have returned after other students took their seats.
    for (const laptop of laptops.slice(tableLimits.maxSeats)) refuse(laptop, 'full');
    for (const publicKey of publicKeys) this.#cut.delete(publicKey);
    this.#announce();
    return true;
  }

  /** Laptops that are cut off reach only each other, so the mentor can also partition a table. */
  setCut(publicKey: string, isCut: boolean): void {
    if (this.#cut.has(publicKey) === isCut || !this.#members.has(publicKey)) return;
    if (isCut) this.#cut.add(publicKey);
    else this.#cut.delete(publicKey);
    const laptop = this.#laptops.get(publicKey);
    if (laptop) this.#reconnect(laptop);
    this.#announce();
  }

  unseat(publicKey: string): void {
    const laptop = this.#laptops.get(publicKey);
    if (laptop) refuse(laptop, 'not-joined');
    this.#laptops.delete(publicKey);
    this.#rounds.unseat(publicKey);
    this.#announce();
  }

  /** Returns the tables that have a connected laptop. */
  view(): TableView[] {
    const tables = new Set([...this.#laptops.values()].map(({ table }) => table));
    const nameOf = this.#names();
    return [...tables]
      .sort((a, b) => a - b)
      .map((table) => {
        const laptops = this.#laptopsAt(table);
        const publicKeys = this.#isRunning(table) ? (this.#rounds.of(table)?.publicKeys ?? []) : [];
        const seats = publicKeys.map((publicKey, i) => {
          const view = laptops.find((laptop) => laptop.publicKey === publicKey)?.view;
          const isCut = this.#cut.has(publicKey);
          return { node: nodeId(i), publicKey, name: nameOf(publicKey), isCut, view };
        });
        const waiting = laptops.filter((laptop) => !this.#nodeOf(laptop)).map(({ publicKey }) => nameOf(publicKey));
        return { table, seats, leader: findLeader(seats), waiting, missing: this.#countMissing(table) };
      });
  }

  #findRefusal({ publicKey, signature, table }: SeatRequest, nonce: string): TableRefusal | undefined {
    if (!this.#members.has(publicKey) || !isSignedBy(publicKey, seatProof(nonce, table), signature))
      return 'not-joined';
    // Only connected laptops take a seat. A laptop of the round can always return, because it may have slept.
    const others = this.#laptopsAt(table).filter((laptop) => laptop.publicKey !== publicKey);
    const isInRound = this.#rounds.of(table)?.publicKeys.includes(publicKey);
    return others.length >= tableLimits.maxSeats && !isInRound ? 'full' : undefined;
  }

  #seat(laptop: Laptop): void {
    const earlier = this.#laptops.get(laptop.publicKey);
    if (earlier && earlier.instanceId !== laptop.instanceId) refuse(earlier, 'replaced');
    else earlier?.socket.destroy();
    this.#laptops.set(laptop.publicKey, laptop);
    this.#reconnect(laptop);
    this.#announce();
  }

  /** Ends the connections from and to this laptop's node, because they have lost bytes. The nodes open new ones. */
  #reconnect(laptop: Laptop): void {
    const node = this.#nodeOf(laptop);
    const all = this.#rounds.of(laptop.table)?.publicKeys.map((_, i) => nodeId(i)) ?? [];
    if (node)
      for (const each of this.#laptopsAt(laptop.table))
        each.send({ kind: 'reset', peers: each === laptop ? all : [node] });
  }

  /** Sends each laptop its round or its waiting state, if that has changed. */
  #announce(): void {
    const nameOf = this.#names();
    for (const laptop of this.#laptops.values()) {
      const state = this.#stateOf(laptop, nameOf);
      if (JSON.stringify(state) !== laptop.announced) laptop.send(state);
      laptop.announced = JSON.stringify(state);
    }
    this.onChange();
  }

  #stateOf(laptop: Laptop, nameOf: NameOf): Round | Waiting {
    const { table } = laptop;
    const [round, me] = [this.#rounds.of(table), this.#nodeOf(laptop)];
    if (!round || !me)
      return { kind: 'waiting', isRunning: this.#isRunning(table), missing: this.#countMissing(table) };
    const { id, clusterKey, publicKeys } = round;
    const unreachable = publicKeys.flatMap((publicKey, i) => {
      const peer = this.#reach(laptop, publicKey);
      return peer && !hasCrashed(peer) ? [] : [nodeId(i)];
    });
    const isCut = this.#cut.has(laptop.publicKey);
    return { kind: 'round', id, clusterKey, names: publicKeys.map(nameOf), me, isCut, unreachable };
  }

  #receive(laptop: Laptop, message: LaptopMessage): void {
    if (message.kind === 'packet') this.#relay(laptop, message);
    if (message.kind !== 'view') return;
    const hadCrashed = hasCrashed(laptop);
    laptop.view = message;
    if (hadCrashed === hasCrashed(laptop)) this.onChange();
    else this.#announce();
  }

  #relay(from: Laptop, packet: Packet): void {
    const sender = this.#nodeOf(from);
    const publicKey = this.#rounds.of(from.table)?.publicKeys.find((_, i) => nodeId(i) === packet.peer);
    if (sender) this.#reach(from, publicKey)?.send({ ...packet, peer: sender });
  }

  /** Returns the laptop with this key if it is at the same table, and on the same side of a partition. */
  #reach(from: Laptop, publicKey: string | null | undefined): Laptop | undefined {
    const to = this.#laptops.get(publicKey ?? '');
    return to?.table === from.table && this.#cut.has(from.publicKey) === this.#cut.has(to.publicKey) ? to : undefined;
  }

  #isRunning(table: number): boolean {
    return this.#laptopsAt(table).some((laptop) => this.#nodeOf(laptop));
  }

  #countMissing(table: number): number {
    return Math.max(0, tableLimits.minSeats - this.#laptopsAt(table).length);
  }

  #nodeOf({ table, publicKey }: Laptop): string | undefined {
    const index = this.#rounds.of(table)?.publicKeys.indexOf(publicKey) ?? -1;
    return index < 0 ? undefined : nodeId(index);
  }

  #laptopsAt(table: number): Laptop[] {
    return [...this.#laptops.values()].filter((laptop) => laptop.table === table);
  }

  /** Equal names get the same numbers as on the progress page. */
  #names(): NameOf {
    const members = withUniqueNames([...this.#members.values()]);
    const names = new Map(members.map(({ publicKey, name }) => [publicKey, name]));
    return (publicKey) => names.get(publicKey ?? '') ?? '';
  }
}

function findLeader(seats: TableView['seats']): string | undefined {
  // A node that starts or has crashed reports term 0, because its real term is unknown.
  const nodes = seats.map(({ node, view }) => ({ node, role: view?.role ?? 'away', term: view?.term || undefined }));
  return nodes.find((each) => each.role === 'leader' && !isOldLeader(each, nodes))?.node;
}

const hasCrashed = ({ view }: Laptop): boolean => view?.role === 'crashed';

function refuse({ send, socket }: Laptop, reason: TableRefusal): void {
  send({ kind: 'refused', reason });
  socket.destroySoon();
}
