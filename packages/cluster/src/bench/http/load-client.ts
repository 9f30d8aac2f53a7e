/**
 * A minimal HTTP client for generating load, with one connection per request in flight. It shares the processors with the
 * servers, so it reads only the status and the length of each response.
 */
import { connect, type Socket } from 'node:net';

interface Connection {
  socket: Socket;
  response: PromiseWithResolvers<void>;
}

export class LoadClient {
  readonly #port: number;
  readonly #sockets: Socket[] = [];
  #idle: Connection[] = [];

  constructor(port: number) {
    this.#port = port;
  }

  /** Rejects unless the response has status 200 and a `Content-Length`. `path` and `body` must be ASCII. */
  request(method: string, path: string, body = ''): Promise<void> {
    const connection = this.#idle.pop() ?? this.#open();
    connection.response = Promise.withResolvers();
    const length = body === '' ? '' : `Content-Length: ${body.length}\r\n`;
    connection.socket.write(`${method} ${path} HTTP/1.1\r\nHost: 127.0.0.1\r\n${length}\r\n${body}`, 'latin1');
    return connection.response.promise;
  }

  close(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  #open(): Connection {
    const buffer = Buffer.alloc(4096);
    let received = '';
    const callback = (bytes: number): boolean => {
      received += buffer.toString('latin1', 0, bytes);
      const headerEnd = received.indexOf('\r\n\r\n');
      if (headerEnd < 0) return true;
      const length = /\nContent-Length: (\d+)/.exec(received)?.[1];
      if (length === undefined || !received.startsWith('HTTP/1.1 200')) socket.destroy(new Error(received));
      else if (received.length >= headerEnd + 4 + Number(length)) {
        received = '';
        this.#idle.push(connection);
        connection.response.resolve();
      }
      return true;
    };
    const socket = connect({ host: '127.0.0.1', port: this.#port, noDelay: true, onread: { buffer, callback } });
    const connection: Connection = { socket, response: Promise.withResolvers() };
    socket.on('error', (error) => connection.response.reject(error));
    socket.on('close', () => {
      this.#idle = this.#idle.filter((each) => each !== connection);
      connection.response.reject(new Error('the server closed the connection'));
    });
    this.#sockets.push(socket);
    return connection;
  }
}
