/**
 * Handles the connection of one client program. If the client does not read its responses, the node stops reading its requests
 * and later closes the connection.
 */
import type { Socket } from 'node:net';
import {
  clientFrameLimit,
  FrameReader,
  frameOf,
  type LeaderInfo,
  OversizedFrame,
  type RejectedRequest,
} from '@weekend/client/gateway';
import type { Request } from '@weekend/raft';
import { frameTimeout, maxRequestsInFlight, maxUnreadBytes, slowReaderTimeout } from './limits.ts';
import { ProgramReads, type Readers } from './reads/program-reads.ts';
import { validateRequest } from './requests/validate-request.ts';

export interface ClientConnectionOptions {
  ownId: string;
  /** The ids of all nodes, including this one. */
  nodes: readonly string[];
  readers: Readers;
  post(to: string, request: Request): void;
  onClose(): void;
}

export class ClientConnection {
  readonly #socket: Socket;
  readonly #options: ClientConnectionOptions;
  readonly #reader = new FrameReader(clientFrameLimit);
  readonly #programReads: ProgramReads;
  #replies: string[] = [];
  #repliesLength = 0;
  /** The number of this client's requests that the node is processing. */
  #requestsInFlight = 0;
  #queuedRequests: Request[] = [];
  #slowReaderTimer: NodeJS.Timeout | undefined;
  #frameTimer: NodeJS.Timeout | undefined;
  #isPausedByNode = false;

  constructor(socket: Socket, options: ClientConnectionOptions) {
    this.#socket = socket;
    this.#options = options;
    this.#programReads = new ProgramReads(socket, options.readers);
    socket.setNoDelay(true).setKeepAlive(true, 10_000).setTimeout(0);
    socket.on('data', (chunk: Buffer) => this.read(chunk));
    socket.on('drain', () => this.#onDrain());
    socket.on('close', () => {
      clearTimeout(this.#slowReaderTimer);
      this.#stopFrameTimer();
      options.onClose();
    });
  }

  send(message: LeaderInfo | RejectedRequest): void {
    this.#write(JSON.stringify(message));
  }

  /** Queues the text of a reply. `flush` sends all queued replies. */
  reply(text: string): void {
    this.#requestsInFlight = Math.max(0, this.#requestsInFlight - 1);
    // Many large replies together could be longer than the longest possible text.
    if (this.#repliesLength > maxUnreadBytes) this.flush();
    this.#replies.push(text);
    this.#repliesLength += text.length;
  }

  flush(): void {
    this.#write(`{"kind":"replies","replies":[${this.#replies.join(',')}]}`);
    this.#replies = [];
    this.#repliesLength = 0;
    this.#postQueued();
  }

  pause(isPaused: boolean): void {
    this.#isPausedByNode = isPaused;
    this.#pauseOrResume();
  }

  close(): void {
    this.#socket.destroySoon();
  }

  read(chunk: Buffer): void {
    try {
      for (const frame of this.#reader.frames(chunk)) {
        this.#stopFrameTimer();
        this.#handleFrame(JSON.parse(frame.toString()));
      }
      this.#watchPartialFrame();
    } catch (error) {
      const isClientError = error instanceof OversizedFrame || error instanceof SyntaxError;
      if (!isClientError) throw error;
      this.#socket.destroy();
    }
  }

  #handleFrame(frame: { to?: unknown; requests?: unknown } | null): void {
    if (!Array.isArray(frame?.requests)) throw new SyntaxError('The frame has no list of requests');
    const { ownId, nodes, post } = this.#options;
    const to = nodes.find((node) => node === (frame.to ?? ownId));
    if (to === undefined) throw new SyntaxError('The frame names an unknown node');
    for (const request of frame.requests) {
      const result = validateRequest(request);
      if (!result) throw new SyntaxError('The frame contains a malformed request');
      if (result.kind === 'refused') this.send(result);
      else if (to === ownId || this.#programReads.accepts(result.request)) this.#queuedRequests.push(result.request);
      else post(to, result.request);
    }
    this.#postQueued();
  }

  /**
   * Passes queued requests to the node: at most `maxRequestsInFlight` at a time, and none while the client does not read its
   * responses.
   */
  #postQueued(): void {
    if (this.#queuedRequests.length === 0 || this.#socket.destroyed) return;
    const capacity = this.#slowReaderTimer ? 0 : maxRequestsInFlight - this.#requestsInFlight;
    const nextRequests = this.#queuedRequests.splice(0, Math.max(0, capacity));
    this.#requestsInFlight += nextRequests.length;
    for (const request of nextRequests) this.#post(request);
    this.#pauseOrResume();
  }

  #post(request: Request): void {
    if (this.#programReads.accepts(request))
      void this.#programReads.serve(request.id, request.ask).then((refusal) => {
        if (refusal) this.send(refusal);
        this.#requestsInFlight = Math.max(0, this.#requestsInFlight - 1);
        this.#postQueued();
      });
    else this.#options.post(this.#options.ownId, request);
  }

  #write(text: string): void {
    this.#socket.write(frameOf(text));
    if (this.#socket.writableLength < maxUnreadBytes || this.#slowReaderTimer) return;
    this.#slowReaderTimer = setTimeout(() => this.#socket.destroy(), slowReaderTimeout);
    this.#pauseOrResume();
  }

  #onDrain(): void {
    clearTimeout(this.#slowReaderTimer);
    this.#slowReaderTimer = undefined;
    this.#postQueued();
    this.#pauseOrResume();
  }

  #pauseOrResume(): void {
    if (this.#isPausedByNode || this.#slowReaderTimer || this.#queuedRequests.length > 0) this.#socket.pause();
    else this.#socket.resume();
    this.#watchPartialFrame();
  }

  /** Limits the time for an unfinished frame. The time starts again after the node has paused the connection. */
  #watchPartialFrame(): void {
    if (!this.#reader.hasPartialFrame || this.#socket.isPaused() || this.#socket.destroyed) this.#stopFrameTimer();
    else this.#frameTimer ??= setTimeout(() => this.#socket.destroy(), frameTimeout);
  }

  #stopFrameTimer(): void {
    clearTimeout(this.#frameTimer);
    this.#frameTimer = undefined;
  }
}
