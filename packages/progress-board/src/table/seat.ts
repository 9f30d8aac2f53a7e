/** The laptop's side of a table. The laptop opens the only connection, so its firewall and its address do not matter. */

import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { request } from 'node:http';
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { BoardLogin } from '@weekend/workshop/workspace/board-login';
import { createSignature } from '../identity.ts';
import { linkLimits, openLink } from './link.ts';
import {
  type BoardMessage,
  type LaptopMessage,
  type NodeView,
  parseBoardMessage,
  type Round,
  seatProof,
  type TableRefusal,
  tableProtocol,
  type Waiting,
} from './messages.ts';
import { Tunnel } from './tunnel.ts';

export { tableLimits } from './limits.ts';
export { type NodeView, nodeId, type Round, toOneLine } from './messages.ts';

export type SeatEvent = Round | Waiting | { kind: 'disconnected' };
export type SeatRefusal = TableRefusal | 'other-release';

const retryMs = 500;
const refusalByStatus: Record<number, SeatRefusal> = { 404: 'other-release', 426: 'other-release' };

export class TableSeat {
  readonly tunnel: Tunnel;
  readonly #membership: BoardLogin;
  readonly #table: number;
  readonly #instanceId = randomUUID();
  /** Missing until the laptop has sent its proof. */
  #link: { socket: Socket; send(message: LaptopMessage): void } | undefined;
  #drained: Promise<unknown> | undefined;
  #view: NodeView | undefined;

  /** `nodePort` is the port on loopback at which the laptop's node expects its peers. */
  constructor(membership: BoardLogin, table: number, nodePort: number) {
    this.#membership = membership;
    this.#table = table;
    this.tunnel = new Tunnel(nodePort, (packet) => this.#send(packet));
  }

  /** Connects again and again until `signal` is aborted, or the board refuses the laptop. Returns the board's reason. */
  async attend(onEvent: (event: SeatEvent) => void, signal: AbortSignal): Promise<SeatRefusal | undefined> {
    while (!signal.aborted) {
      const reply = await requestUpgrade(this.#membership.url, signal);
      const refusal = typeof reply === 'object' ? await this.#serve(reply, onEvent, signal) : refusalByStatus[reply];
      [this.#link, this.#drained] = [undefined, undefined];
      this.tunnel.reset();
      if (refusal || signal.aborted) return refusal;
      onEvent({ kind: 'disconnected' });
      await sleep(retryMs);
    }
    return undefined;
  }

  /** Sends the state of the node to the projector, if it has changed. */
  show(view: NodeView): void {
    if (JSON.stringify(view) !== JSON.stringify(this.#view)) void this.#send({ kind: 'view', ...view });
    this.#view = view;
  }

  #send(message: LaptopMessage): Promise<unknown> | undefined {
    const socket = this.#link?.socket;
    this.#link?.send(message);
    if (!socket?.writableNeedDrain) return undefined;
    this.#drained ??= new Promise((resolve) => socket.once('drain', resolve)).then(() => (this.#drained = undefined));
    return this.#drained;
  }

  /** Handles the messages of one connection until it ends. */
  async #serve(
    socket: Socket,
    onEvent: (event: SeatEvent) => void,
    signal: AbortSignal,
  ): Promise<TableRefusal | undefined> {
    const [{ keys }, table, instanceId] = [this.#membership, this.#table, this.#instanceId];
    let refusal: TableRefusal | undefined;
    const onMessage = (message: BoardMessage): void => {
      switch (message.kind) {
        case 'challenge': {
          const signature = createSignature(seatProof(message.nonce, table), keys);
          send({ kind: 'seat', publicKey: keys.publicKey, signature, table, instanceId });
          if (this.#view) send({ kind: 'view', ...this.#view });
          this.#link = { socket, send };
          return;
        }
        case 'refused':
          refusal = message.reason;
          socket.destroy();
          return;
        case 'packet':
          this.tunnel.receive(message);
          return;
        case 'reset':
          this.tunnel.reset(message.peers);
          return;
        default:
          onEvent(message);
      }
    };
    const send = openLink<BoardMessage, LaptopMessage>(socket, { parse: parseBoardMessage, onMessage });
    await once(socket, 'close', { signal }).catch(() => socket.destroy());
    return refusal;
  }
}

/** Returns the connection, or else the status of the response. The status is 0 if the board does not respond. */
function requestUpgrade(url: string, signal: AbortSignal): Promise<Socket | number> {
  return new Promise((resolve) => {
    const headers = { connection: 'upgrade', upgrade: tableProtocol };
    const call = request(`${url}/api/table`, { headers, agent: false, timeout: linkLimits.silenceMs, signal });
    call.on('upgrade', (_, socket, head) => {
      socket.setTimeout(0).unshift(head);
      resolve(socket);
    });
    call.on('response', (response) => resolve(response.destroy().statusCode ?? 0));
    call.on('timeout', () => call.destroy()).on('error', () => resolve(0));
    call.end();
  });
}
