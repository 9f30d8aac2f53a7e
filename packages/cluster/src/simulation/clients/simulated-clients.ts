/** Clients that use the HTTP API of a simulated cluster, and record the responses. */
import { Random } from '@weekend/simulator';
import type { SimulatedCluster } from '../computer/simulated-cluster.ts';
import type { SimulatedNode } from '../computer/simulated-node.ts';
import type { Call } from '../model/check-responses.ts';
import type { HttpResult } from '../run-context.ts';
import { type ClientRequest, toHttp } from './http-requests.ts';
import { type Knowledge, keyNames, randomRequest, randomUnusualRequest } from './random-requests.ts';

export class SimulatedClients {
  readonly calls: Call[] = [];
  readonly #cluster: SimulatedCluster;
  readonly #sessions: string[] = [];
  /** Orders calls and responses, also within one millisecond. */
  #tick = 0;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  /** Returns a value that no request has written before. It has bytes that JSON and UTF-8 must encode. */
  newValue(): string {
    return `v${this.#tick++}${this.#tick % 4 === 0 ? '"\xe9' : ''}`;
  }

  /** Sends random requests for the duration of the plan. */
  async runClient(number: number): Promise<void> {
    const { run, observer } = this.#cluster;
    const { plan, time, hasIndexes } = run;
    const random = new Random(plan.seed, `client ${number}`);
    const known: Knowledge = {
      keys: keyNames.slice(0, plan.keys),
      sessions: this.#sessions,
      hasIndexes,
      indexOf: (key) => observer.modifyIndexOf(key),
      newValue: () => this.newValue(),
    };
    while (time.now < run.faultsEnd) {
      const [kind, node] = [random.pick(plan.requests), random.pick(this.#cluster.nodes)];
      const response =
        kind === 'other'
          ? node.request(...randomUnusualRequest(random, this.newValue()))
          : this.send(node, randomRequest(kind, random, known));
      await Promise.race([response, time.pass(500)]);
      await time.pass(random.between(1, plan.maxPause));
    }
  }

  /** Writes a new value. Returns whether the write was acknowledged. */
  async write(node: SimulatedNode, key: string, inTransaction = false): Promise<boolean> {
    const fields = { key, value: this.newValue(), flags: 0 };
    const operations = [{ verb: 'set', ...fields, index: 0, session: '' }] as const;
    const { status } = await this.send(
      node,
      inTransaction ? { kind: 'transaction', operations } : { kind: 'put', ...fields },
    );
    return status === 200;
  }

  async send(node: SimulatedNode, request: ClientRequest): Promise<HttpResult> {
    const { run, observer } = this.#cluster;
    const moment = (index: number) => ({ tick: this.#tick++, at: run.time.now, index });
    const call: Call = { node: node.id, request, start: moment(observer.committedIndex) };
    this.calls.push(call);
    const response = await node.request(...toHttp(request));
    call.end = { ...moment(observer.appliedIndex), response };
    if (request.kind === 'session-create' && response.status === 200) this.#sessions.push(JSON.parse(response.text).ID);
    return response;
  }
}
