/** Clients that use the HTTP API of a simulated cluster, and record the responses. */
import type { Operation, RegisterInput, RegisterOutput } from '@weekend/checkers';
import { Random } from '@weekend/simulator';
import type { SimulatedCluster } from './computer/simulated-cluster.ts';
import type { HttpResult, SimulatedNode } from './computer/simulated-node.ts';
import { lockPrefix } from './lock-model.ts';
import type { RequestKind } from './plan.ts';
import {
  type HttpRequest,
  randomKeyRequest,
  randomNewSession,
  randomTransaction,
  transactionOf,
} from './random-requests.ts';

export class SimulatedClients {
  readonly history: Operation<RegisterInput, RegisterOutput>[] = [];
  /** Whether each value was written, according to its response. Each request has its own value. */
  readonly responses = new Map<string, boolean>();
  readonly keys: readonly string[];
  readonly #cluster: SimulatedCluster;
  readonly #sessions: string[] = [];
  /** Orders calls and responses, also within one millisecond. */
  #tick = 0;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.keys = Array.from({ length: cluster.run.plan.keys }, (_, i) => `k${i}`);
  }

  /** Sends random requests for the duration of the plan. */
  async runClient(number: number): Promise<void> {
    const { plan, time } = this.#cluster.run;
    const random = new Random(plan.seed, `client ${number}`);
    while (time.now < plan.duration) {
      await Promise.race([
        this.#send(random.pick(plan.requests), random.pick(this.#cluster.nodes), random),
        time.pass(500),
      ]);
      await time.pass(random.between(1, plan.maxPause));
    }
  }

  /** Writes a new value. Returns whether the write was acknowledged. */
  async write(node: SimulatedNode, key: string, inTransaction = false): Promise<boolean> {
    const value = `${key}:${this.#tick++}`;
    const request: HttpRequest = inTransaction
      ? transactionOf({ Verb: 'set', Key: key, Value: btoa(value) })
      : ['PUT', `/v1/kv/${key}`, value];
    const isDone = await this.#record({ kind: 'write', key, value }, node.request(...request));
    if (isDone) this.responses.set(value, true);
    return isDone;
  }

  read(node: SimulatedNode, key: string, inTransaction = false): Promise<boolean> {
    const request: HttpRequest = inTransaction
      ? transactionOf({ Verb: 'get-or-empty', Key: key })
      : ['GET', `/v1/kv/${key}?consistent`];
    return this.#record({ kind: 'read', key }, node.request(...request));
  }

  #send(kind: RequestKind, node: SimulatedNode, random: Random): Promise<unknown> {
    const key = random.pick(this.keys);
    const session = this.#sessions.at(-random.between(1, 3));
    switch (kind) {
      case 'write':
        return this.write(node, key);
      case 'read':
        return this.read(node, key, random.happens(0.25));
      case 'transaction':
        return random.happens(0.5)
          ? this.write(node, key, true)
          : node.request(...randomTransaction(random, session ?? ''));
      case 'session':
        if (!session || random.happens(0.3)) return this.#createSession(node, random);
        if (random.happens(0.25)) return node.request('GET', `/v1/session/${random.pick(['list', `info/${session}`])}`);
        return node.request('PUT', `/v1/session/${random.pick(['renew', 'destroy'])}/${session}`);
      case 'lock':
        return session ? this.#changeLock(node, session, random) : this.#createSession(node, random);
      case 'other':
        return node.request(...randomKeyRequest(random));
      default:
        return kind satisfies never;
    }
  }

  async #createSession(node: SimulatedNode, random: Random): Promise<void> {
    const { status, text } = await node.request(...randomNewSession(random));
    if (status === 200) this.#sessions.push(JSON.parse(text).ID);
  }

  async #changeLock(node: SimulatedNode, session: string, random: Random): Promise<void> {
    const key = lockPrefix + random.below(2);
    if (random.happens(0.1)) {
      const deletions: HttpRequest[] = [
        ['DELETE', `/v1/kv/${key}`],
        ['DELETE', `/v1/kv/${lockPrefix}?recurse`],
        transactionOf({ Verb: 'delete-tree', Key: lockPrefix }),
      ];
      await node.request(...random.pick(deletions));
      return;
    }
    const value = `${key}:${this.#tick++}`;
    const { status, text } = await node.request(
      'PUT',
      `/v1/kv/${key}?${random.pick(['acquire', 'release'])}=${session}`,
      value,
    );
    if (status === 200) this.responses.set(value, JSON.parse(text));
  }

  async #record(input: RegisterInput, response: Promise<HttpResult>): Promise<boolean> {
    const position = this.history.length;
    const operation = { process: position, input, call: this.#tick++ };
    this.history.push({ ...operation, completion: { kind: input.kind === 'read' ? 'fail' : 'info' } });
    const { status, text } = await response;
    // The API promises that a request with this response had no effect.
    if (status === 'refused' || text === 'No cluster leader')
      this.history[position] = { ...operation, completion: { kind: 'fail' } };
    if (status !== 200 && status !== 404) return false;
    const value = /"Value":"(.*?)"/.exec(text)?.[1];
    this.history[position] = {
      ...operation,
      completion: { kind: 'ok', at: this.#tick++, output: value ? atob(value) : null },
    };
    return true;
  }
}
