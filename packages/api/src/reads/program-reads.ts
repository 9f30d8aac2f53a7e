/** Serves the lists and the large values that one client program reads, through the queues that HTTP requests use too. */
import type { Socket } from 'node:net';
import { type RejectedRequest, RequestFailed, RequestRefused } from '@weekend/client/gateway';
import type { Read, Request, RequestId } from '@weekend/raft';
import { slowReaderTimeout } from '../limits.ts';
import type { SharedReads } from './shared-reads.ts';
import type { SharedResponses } from './shared-responses.ts';

export interface Readers {
  reads: SharedReads;
  responses: SharedResponses;
}

export class ProgramReads {
  readonly #socket: Socket;
  readonly #readers: Readers;
  /** The reads without a complete reply. A client repeats a slow read, which must not double the work. */
  readonly #open = new Set<string>();
  #lastReply: Promise<unknown> | undefined;

  constructor(socket: Socket, readers: Readers) {
    this.#socket = socket;
    this.#readers = readers;
  }

  /** Takes short lists too, because the node only relays the other replies, and so does not notice if it is behind. */
  accepts(request: Request): request is Request & { ask: Read } {
    const { ask } = request;
    return ask.kind === 'list' || ('mode' in ask && !this.#readers.reads.isSmall(ask));
  }

  /** Resolves when the reply is sent, or with a refusal. Without a leader, sends nothing: the client repeats its request. */
  async serve(id: RequestId, read: Read): Promise<RejectedRequest | undefined> {
    const name = JSON.stringify(id);
    if (this.#open.has(name)) return undefined;
    this.#open.add(name);
    try {
      await this.#reply(name, read);
      return undefined;
    } catch (error) {
      if (error instanceof RequestFailed && !(error instanceof RequestRefused)) return undefined;
      // The client describes the request itself.
      return { kind: 'refused', id, why: (error as Error).message.replace(/^Cannot do the \w+ of ".*": /s, '') };
    } finally {
      this.#open.delete(name);
    }
  }

  /** Returns before the reply is sent, so that only the encoded answer stays in memory. */
  async #reply(id: string, read: Read): Promise<void> {
    const { reads, responses } = this.#readers;
    const result = await reads.read(read);
    const fromLeader = read.mode !== 'stale' && { knownLeader: true, lastContact: 0 };
    const answer = responses.encodeOnce(result, `program ${read.mode}`, () =>
      Buffer.from(`${JSON.stringify({ ...result, ...fromLeader })}}]}`),
    );
    return this.#send(id, answer);
  }

  #send(id: string, answer: Buffer): Promise<void> {
    const sent = this.#readers.responses.send(answer, (body) => this.#write(id, body), this.#lastReply);
    this.#lastReply = sent.catch(() => {});
    return sent;
  }

  /** Writes one frame, whose end is shared with other replies. */
  #write(id: string, end: Buffer): Promise<unknown> {
    const start = Buffer.from(`....{"kind":"replies","replies":[{"kind":"Reply","id":${id},"answer":`);
    start.writeUInt32BE(start.length - 4 + end.length);
    const timer = setTimeout(() => this.#socket.destroy(), slowReaderTimeout);
    this.#socket.cork();
    this.#socket.write(start);
    const written = new Promise((resolve) => this.#socket.write(end, resolve));
    this.#socket.uncork();
    return written.finally(() => clearTimeout(timer));
  }
}
