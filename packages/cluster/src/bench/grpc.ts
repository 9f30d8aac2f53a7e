/**
 * A minimal gRPC client to put load on etcd: unary calls over one unencrypted socket, with constant headers. It implements only
 * the necessary part of HTTP/2 (RFC 9113). Node's own HTTP/2 client would need more processor time than the etcd server that it
 * measures.
 */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';

const preface = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
const frameHeader = 9;
const types = { data: 0, headers: 1, reset: 3, settings: 4, ping: 6, goAway: 7, windowUpdate: 8 } as const;
const flags = { ack: 0x1, endStream: 0x1, endHeaders: 0x4 } as const;
const largestWindow = 2 ** 31 - 1;
/** HTTP/2's initial flow-control window: the number of bytes that may be sent before the server allows more. */
const firstWindow = 65_535;

interface Call {
  answer: Buffer[];
  resolve(answer: Buffer): void;
  fail(error: Error): void;
}

export class GrpcConnection {
  readonly #socket: Socket;
  readonly #headers = new Map<string, Buffer>();
  readonly #host: string;
  readonly #calls = new Map<number, Call>();
  #nextStream = 1;
  #window = firstWindow;
  #uncredited = 0;
  #waiting: { stream: number; path: string; message: Uint8Array }[] = [];
  #outgoing: Buffer[] = [];
  #scheduled = false;
  #unread: Buffer = Buffer.alloc(0);

  private constructor(socket: Socket, host: string) {
    this.#socket = socket;
    this.#host = host;
    socket.on('data', (bytes: Buffer) => this.#read(bytes));
    // Every error is followed by `close`, which fails the pending calls.
    socket.on('error', () => {});
    socket.on('close', () => this.#onClose());
    // Sets our receive window to the maximum. `#credit` enlarges it again when a quarter is used.
    this.#write(preface, frame(types.settings, 0, 0, setting(4, largestWindow)), credit(largestWindow - firstWindow));
  }

  static async open(host: string, port: number): Promise<GrpcConnection> {
    const socket = connect({ host, port, noDelay: true });
    await once(socket, 'connect');
    return new GrpcConnection(socket, `${host}:${port}`);
  }

  /** Sends a request and returns the response. Rejects if the server refuses the call, or if the connection is lost. */
  call(path: string, message: Uint8Array): Promise<Buffer> {
    return new Promise((resolve, fail) => {
      if (this.#socket.destroyed) return fail(new Error(`Cannot call ${path}: the connection is lost`));
      const stream = this.#nextStream;
      this.#nextStream += 2;
      this.#calls.set(stream, { answer: [], resolve, fail });
      this.#waiting.push({ stream, path, message });
      this.#sendWaiting();
    });
  }

  close(): void {
    this.#socket.destroy();
  }

  #sendWaiting(): void {
    let sent = 0;
    for (const { stream, path, message } of this.#waiting) {
      const length = message.length + 5;
      if (length > this.#window) break;
      this.#window -= length;
      sent++;
      this.#write(
        frame(types.headers, flags.endHeaders, stream, this.#headersOf(path)),
        frame(types.data, flags.endStream, stream, lengthPrefixed(message)),
      );
    }
    if (sent > 0) this.#waiting = this.#waiting.slice(sent);
  }

  /** Combines all frames of one event-loop turn into a single write. */
  #write(...frames: Buffer[]): void {
    this.#outgoing.push(...frames);
    if (this.#scheduled) return;
    this.#scheduled = true;
    setImmediate(() => {
      this.#scheduled = false;
      this.#socket.write(Buffer.concat(this.#outgoing));
      this.#outgoing = [];
    });
  }

  #read(bytes: Buffer): void {
    const all = this.#unread.length > 0 ? Buffer.concat([this.#unread, bytes]) : bytes;
    let at = 0;
    while (all.length - at >= frameHeader) {
      const end = at + frameHeader + all.readUIntBE(at, 3);
      if (end > all.length) break;
      const [type, flag, stream] = [all[at + 3], all[at + 4] as number, all.readUInt32BE(at + 5)];
      this.#onFrame(type as number, flag, stream, all.subarray(at + frameHeader, end));
      at = end;
    }
    this.#unread = all.subarray(at);
  }

  #onFrame(type: number, flag: number, stream: number, payload: Buffer): void {
    if (type === types.data) {
      this.#calls.get(stream)?.answer.push(payload);
      this.#credit(payload.length);
    } else if (type === types.windowUpdate) {
      if (stream === 0) this.#window += payload.readUInt32BE(0);
      this.#sendWaiting();
    } else if (type === types.settings && !(flag & flags.ack)) this.#write(frame(types.settings, flags.ack, 0));
    else if (type === types.ping && !(flag & flags.ack)) this.#write(frame(types.ping, flags.ack, 0, payload));
    else if (type === types.goAway) this.#socket.destroy();
    const ends = (type === types.data || type === types.headers) && (flag & flags.endStream) !== 0;
    if (ends || type === types.reset) this.#end(stream);
  }

  /** Settles a call. A response without data is a refusal. The reason is in the headers, which this client does not decode. */
  #end(stream: number): void {
    const call = this.#calls.get(stream);
    if (!call) return;
    this.#calls.delete(stream);
    if (call.answer.length === 0) call.fail(new Error('Cannot call etcd: it rejected the request'));
    else call.resolve(Buffer.concat(call.answer).subarray(5));
  }

  #credit(length: number): void {
    this.#uncredited += length;
    if (this.#uncredited < largestWindow / 4) return;
    this.#write(credit(this.#uncredited));
    this.#uncredited = 0;
  }

  #onClose(): void {
    for (const call of this.#calls.values()) call.fail(new Error('Cannot call etcd: the connection was lost'));
    this.#calls.clear();
  }

  #headersOf(path: string): Buffer {
    const cached = this.#headers.get(path);
    if (cached) return cached;
    const block = headerBlock(path, this.#host);
    this.#headers.set(path, block);
    return block;
  }
}

/**
 * Encodes the headers with HPACK (RFC 7541), without a dynamic table: an index for entries of the static table, literals for
 * all others.
 */
function headerBlock(path: string, authority: string): Buffer {
  const post = 0x83;
  const http = 0x86;
  return Buffer.concat([
    Buffer.from([post, http]),
    Buffer.from([0x04]),
    hpackString(path),
    Buffer.from([0x01]),
    hpackString(authority),
    // `content-type` is entry 31 of the static table, encoded as 15 + 16.
    Buffer.from([0x0f, 0x10]),
    hpackString('application/grpc'),
    Buffer.from([0x00]),
    hpackString('te'),
    hpackString('trailers'),
  ]);
}

const hpackString = (text: string): Buffer => Buffer.concat([Buffer.from([text.length]), Buffer.from(text)]);

function frame(type: number, flag: number, stream: number, payload: Buffer = Buffer.alloc(0)): Buffer {
  const bytes = Buffer.allocUnsafe(frameHeader + payload.length);
  bytes.writeUIntBE(payload.length, 0, 3);
  bytes[3] = type;
  bytes[4] = flag;
  bytes.writeUInt32BE(stream, 5);
  payload.copy(bytes, frameHeader);
  return bytes;
}

/** Adds gRPC's prefix to a message: one byte for "not compressed", and four bytes for the length. */
export function lengthPrefixed(message: Uint8Array): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(5), message]);
  bytes.writeUInt32BE(message.length, 1);
  return bytes;
}

function setting(name: number, value: number): Buffer {
  const bytes = Buffer.alloc(6);
  bytes.writeUInt16BE(name);
  bytes.writeUInt32BE(value, 2);
  return bytes;
}

function credit(bytes: number): Buffer {
  const payload = Buffer.alloc(4);
  payload.writeUInt32BE(bytes);
  return frame(types.windowUpdate, 0, 0, payload);
}
