/**
 * Sends each request to our API and to a real Consul, and compares status, headers and body. The two servers choose different
 * indexes and session ids, so requests and responses use placeholders: `<index 3>` and `<session 0>`.
 */
import { once } from 'node:events';
import { type IncomingHttpHeaders, request } from 'node:http';
import { buffer } from 'node:stream/consumers';

/** A request as `METHOD path body`. The path begins after `/v1/`, and is sent without any change. */
export type RequestLine = string;

export interface Observed {
  status: number;
  headers: IncomingHttpHeaders;
  body: unknown;
}

/** What a comparison leaves out, in addition to the wording of errors about invalid requests. */
export interface Ignored {
  /** Compares only whether `X-Consul-Index` is present. */
  indexHeader?: boolean;
}

export class ComparedServer {
  readonly #port: number;
  /** The values of the placeholders, in the order in which responses have shown them. */
  readonly #values = { index: ['0'], session: [] as string[] };

  constructor(port: number) {
    this.#port = port;
  }

  async send(line: RequestLine, ignored: Ignored = {}): Promise<Observed> {
    const filled = line.replace(
      /<(index|session) (\d+)>/g,
      (_, kind: 'index' | 'session', i) => `${this.#values[kind][i]}`,
    );
    const [method, path, ...words] = filled.split(' ');
    const content = words.join(' ');
    const options = {
      host: '127.0.0.1',
      port: this.#port,
      method,
      headers: { 'Content-Length': Buffer.byteLength(content) },
    };
    const [response] = await once(request({ ...options, path: `/v1/${path}` }).end(content), 'response');
    const text = (await buffer(response)).toString();
    const { statusCode: status, headers } = response;
    const isJson = headers['content-type'] === 'application/json' && text !== '';
    const body = isJson ? this.#parse(text) : this.#hideSessions(text);
    return {
      status,
      headers: this.#comparedHeaders(headers, ignored),
      body: [400, 405, 413].includes(status) ? text !== '' : body,
    };
  }

  #comparedHeaders(headers: IncomingHttpHeaders, ignored: Ignored): IncomingHttpHeaders {
    const index = headers['x-consul-index'];
    return {
      allow: headers.allow,
      json: String(headers['content-type'] === 'application/json'),
      knownLeader: headers['x-consul-knownleader'],
      lastContact: headers['x-consul-lastcontact'],
      index: index && (ignored.indexHeader ? 'present' : this.#placeholder('index', String(index))),
    };
  }

  #parse(text: string): unknown {
    // Flags become text, because numbers would lose digits.
    const value = JSON.parse(this.#hideSessions(text).replace(/("Flags": ?)(\d+)/g, '$1"$2"'));
    // Lists of sessions are sorted by their random ids.
    if (Array.isArray(value) && value[0]?.ID) value.sort((a, b) => a.CreateIndex - b.CreateIndex);
    return JSON.parse(JSON.stringify(value), (name, field) => {
      if (name === 'CreateIndex' || name === 'ModifyIndex') return this.#placeholder('index', String(field));
      if (name === 'What') return field.replace(/index \d+ != \d+/, 'index differs');
      // The compared node runs without gossip.
      return name === 'NodeChecks' ? undefined : field;
    });
  }

  #hideSessions(text: string): string {
    return text.replace(/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g, (id) => this.#placeholder('session', id));
  }

  #placeholder(kind: 'index' | 'session', value: string): string {
    const values = this.#values[kind];
    if (!values.includes(value)) values.push(value);
    return `<${kind} ${values.indexOf(value)}>`;
  }
}

/** Returns a request to `/v1/txn`. An `Index` can be a placeholder. */
export const transaction = (...operations: object[]): RequestLine =>
  `PUT txn ${JSON.stringify(operations.map((KV) => ({ KV }))).replace(/"(<index \d+>)"/g, '$1')}`;
