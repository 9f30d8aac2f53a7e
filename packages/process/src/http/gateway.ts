/**
 * The interface between a node and a gateway, which handles clients. This package does not know the gateway's protocol.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Address, Shape } from '@weekend/protocol';
import type { HostPort } from '../network/addresses.ts';
import type { StateSummary } from '../status.ts';
import type { EncodedSend } from '../turns/encoding-turn.ts';

export interface Gateway<S extends Shape> {
  /** Receives each HTTP request first. Returns true if the gateway responds, and false to pass it on to the node's pages. */
  onRequest?(request: IncomingMessage, response: ServerResponse): boolean;
  /** A line that names the gateway's routes. It ends the error for a wrong path or method. */
  readonly usage?: string;
  /** Returns the gateway's lines of `GET /`, which otherwise shows `usage`. `url`: the address that the client has used. */
  introduce?(url: string): string;
  /** Handles an HTTP upgrade request. The gateway owns the socket from now on. */
  onUpgrade(request: IncomingMessage, socket: Socket, head: Buffer): void;
  /** Delivers messages to clients of this node, as JSON. The state on which they depend is already on the disk. */
  deliver(replies: readonly EncodedSend[]): void;
  /**
   * Called after one or more handler calls. The gateway may read `state`, also later, but must not change it. The latest
   * changes may not be on the disk yet.
   */
  onTurns(state: S['State']): void;
  /**
   * Called with true when the gateway should stop sending messages with `post`, and with false when it can continue.
   */
  pause(yes: boolean): void;
  close(): void;
}

/** The functions of a node that its gateway can use. */
export interface NodeHandle<S extends Shape> {
  readonly id: Address;
  /** Returns all nodes and their addresses, this node first. */
  nodes(): readonly (readonly [Address, HostPort])[];
  /** Returns whether this node can send to `peer` now. */
  isConnected(peer: Address): boolean;
  /** Sends a message for a client. It may be lost, like every message. */
  post(client: Address, to: Address, message: S['Message']): void;
  /** Returns why the gateway must refuse all clients, if it must. `post` then sends nothing. */
  whyRefusing(): string | undefined;
  /** Returns the description of the state after the last handler call whose saves are on the disk. */
  description(): StateSummary;
  /** Calls `listener` whenever the result of `description` changes. Returns a function that stops this. */
  onChange(listener: () => void): () => void;
}
