/** A connection to one node. It reconnects after a failure. Requests that are sent together share a frame. */
import { request as httpRequest } from 'node:http';
import type { Socket } from 'node:net';
import type { Reply, Request, RequestId } from '@weekend/raft';
import { FrameReader, frameOf } from './frames.ts';
import { clientFrameLimit, type LeaderInfo, type NodeFrame, upgradeName, upgradePath } from './protocol.ts';

export interface ConnectionOptions {
  /** `host:port` of the node's HTTP server. */
  node: string;
  onLeaderInfo(connection: Connection, leaderInfo: LeaderInfo): void;
  onReply(reply: Reply): void;
  onRefused(id: RequestId, why: string): void;
  /** Called when an open connection was lost. */
  onLost(connection: Connection): void;
}

/** If more bytes than this are waiting to be sent, the node counts as unreachable. */
const maxBufferedBytes = 16 * 1024 * 1024;
/**
 * The maximum length of requests that share a frame. A character of their JSON has up to three bytes, so the frame stays below the
 * limit. A longer request is sent alone.
 */
const maxFrameCharacters = clientFrameLimit / 4;
/** Replies can be long, for example a list of all keys. */
const nodeFrameLimit = 1024 * 1024 * 1024;
const handshakeTimeout = 3_000;
const retryDelay = { first: 50, longest: 1_000 };

export class Connection {
  /** The node's latest report about the leader. Undefined before the first report. */
  leaderInfo: LeaderInfo | undefined;
  /** The reason why there is no connection. */
  failureReason = 'it has not answered yet';
  readonly #options: ConnectionOptions;
  #socket: Socket | undefined;
  #retryTimer: NodeJS.Timeout | undefined;
  #retryDelay = retryDelay.first;
  #isClosed = false;
  /** The node for which the requests in the current frame are meant. */
  #receiver: string | undefined;
  #texts: string[] = [];
  #textLength = 0;
  #isFlushScheduled = false;

  constructor(options: ConnectionOptions) {
    this.#options = options;
    this.#connect();
  }

  get node(): string {
    return this.#options.node;
  }

  /** Returns whether requests can be sent now. */
  get isOpen(): boolean {
    return (
      this.leaderInfo !== undefined && this.#socket !== undefined && this.#socket.writableLength < maxBufferedBytes
    );
  }

  /**
   * Sends a request. Requires an open connection. If `to` is another node, the connected node forwards the request to
   * it.
   */
  send(request: Request, to: string | undefined): void {
    const text = JSON.stringify(request);
    if (to !== this.#receiver || this.#textLength + text.length > maxFrameCharacters) this.#flush();
    this.#receiver = to;
    this.#texts.push(text);
    this.#textLength += text.length;
    if (this.#isFlushScheduled) return;
    this.#isFlushScheduled = true;
    // Waits until all responses that have just arrived are processed, so that the next requests share a frame.
    setImmediate(() => {
      this.#isFlushScheduled = false;
      this.#flush();
    });
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#retryTimer);
    this.#flush();
    this.#socket?.destroySoon();
  }

  #flush(): void {
    if (this.#texts.length === 0) return;
    const to = this.#receiver === undefined ? '' : `"to":${JSON.stringify(this.#receiver)},`;
    this.#socket?.write(frameOf(`{${to}"requests":[${this.#texts.join(',')}]}`));
    this.#texts = [];
    this.#textLength = 0;
  }

  #connect(): void {
    const request = httpRequest(urlOf(this.node), {
      agent: false,
      headers: { Connection: 'Upgrade', Upgrade: upgradeName },
      timeout: handshakeTimeout,
    });
    request.on('upgrade', (_response, socket, head) => this.#onUpgrade(socket as Socket, head));
    request.on('response', (response) => {
      request.destroy(new Error(`it returned status ${response.statusCode}, so it is not a node with an API`));
    });
    request.on('timeout', () => request.destroy(new Error(`it did not respond within ${handshakeTimeout} ms`)));
    request.on('error', (error) => this.#retryAfter(error));
    request.end();
  }

  #onUpgrade(socket: Socket, head: Buffer): void {
    if (this.#isClosed) {
      socket.destroy();
      return;
    }
    this.#socket = socket;
    this.#retryDelay = retryDelay.first;
    socket.setNoDelay(true).setKeepAlive(true).setTimeout(0);
    const reader = new FrameReader(nodeFrameLimit);
    const read = (chunk: Buffer) => {
      for (const frame of reader.frames(chunk)) this.#onFrame(JSON.parse(frame.toString()) as NodeFrame);
    };
    socket.on('data', read);
    // Ignores the error, because every error is followed by `close`.
    socket.on('error', () => {});
    socket.on('close', () => this.#onClose());
    if (head.length > 0) read(head);
  }

  #onFrame(frame: NodeFrame): undefined {
    switch (frame.kind) {
      case 'news':
        this.leaderInfo = frame;
        this.#options.onLeaderInfo(this, frame);
        return;
      case 'refused':
        this.#options.onRefused(frame.id, frame.why);
        return;
      case 'replies':
        for (const reply of frame.replies) this.#options.onReply(reply);
        return;
      default:
        frame satisfies never;
    }
  }

  #onClose(): void {
    this.#socket = undefined;
    this.leaderInfo = undefined;
    this.#texts = [];
    this.#textLength = 0;
    this.#retryAfter(new Error('the connection was lost'));
    this.#options.onLost(this);
  }

  #retryAfter(error: Error): void {
    this.failureReason = error.message || (error as NodeJS.ErrnoException).code || 'it can not be reached';
    if (this.#isClosed) return;
    this.#retryTimer = setTimeout(() => this.#connect(), this.#retryDelay * (0.5 + Math.random() / 2));
    this.#retryDelay = Math.min(2 * this.#retryDelay, retryDelay.longest);
  }
}

/** Returns the URL of a node's client protocol. Throws if the text is not the address of a node. */
export function urlOf(node: string): URL {
  const url = URL.parse(`http://${node}${upgradePath}`);
  if (url?.pathname === upgradePath && /:\d+$/.test(node)) return url;
  throw new TypeError(`Cannot connect to "${node}". Expected host:port, such as 127.0.0.1:8080`);
}
