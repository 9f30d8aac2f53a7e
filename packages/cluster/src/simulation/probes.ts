/** Checks of a healed cluster that need several requests in a certain order, which random clients would rarely send. */
import { Random } from '@weekend/simulator';
import { type ClientRequest, toHttp } from './clients/http-requests.ts';
import { lockRequest, randomSession } from './clients/random-requests.ts';
import type { SimulatedClients } from './clients/simulated-clients.ts';
import type { SimulatedCluster } from './computer/simulated-cluster.ts';
import type { SimulatedNode } from './computer/simulated-node.ts';
import { cutOf } from './inject-fault.ts';
import type { HttpResult, RunResult } from './run-context.ts';

const key = 'watched/key';
const prefix = 'watched/';
const longWait = 600_000;

/** So many readers list 1.2 MB at once. */
const readerCount = 100;

export class Probes {
  readonly #cluster: SimulatedCluster;
  readonly #clients: SimulatedClients;
  readonly #random: Random;

  constructor(cluster: SimulatedCluster, clients: SimulatedClients) {
    this.#cluster = cluster;
    this.#clients = clients;
    this.#random = new Random(cluster.run.plan.seed, 'probes');
  }

  /** A removed node that keeps running must stop its elections. */
  async checkRemovedNodes(): Promise<void> {
    const { removed, run } = this.#cluster;
    for (const node of removed) {
      const isQuiet = async (): Promise<boolean> => {
        const { term } = node.state;
        await run.time.pass(1_000);
        return node.state.term === term;
      };
      // A node that knows no address of a current member cannot be told.
      if (this.#cluster.nodes.every(({ id }) => String(node.state.voters).includes(id)))
        await this.#cluster.expect('removed-node-campaigns', isQuiet, node.id);
    }
  }

  /** Each kind of change must wake the blocking queries of its key, of its prefix, and of the sessions. */
  async checkWatchers(): Promise<void> {
    const { plan, time, hasIndexes, fail } = this.#cluster.run;
    if (!hasIndexes) return;
    const [random, expires] = [this.#random, plan.probes.includes('expiry')];
    const ttl = expires ? 10_000 : 0;
    const createdAt = time.now;
    const session = await this.#createSession(ttl);
    const operation = { key, value: this.#clients.newValue(), flags: 0, index: 0, session };
    await this.#complete(lockRequest({ ...operation, verb: 'lock' }));
    const value = this.#clients.newValue();
    const change = random.pick<ClientRequest>([
      { kind: 'put', key, value, flags: 0 },
      { kind: 'delete', key },
      { kind: 'delete-tree', prefix: random.pick([prefix, key, 'watch']) },
      {
        kind: 'transaction',
        operations: [{ ...operation, value, verb: random.pick(['set', 'unlock', 'delete', 'delete-tree']) }],
      },
      { kind: 'session-destroy', session },
    ]);
    const mode = random.pick(['stale', 'default', 'consistent'] as const);
    const reads: ClientRequest[] = [
      { kind: 'get', key, mode },
      { kind: 'list', prefix: random.pick([prefix, key]), mode },
    ];
    if (expires || change.kind === 'session-destroy') reads.push({ kind: 'session-list' });
    const watchers = await Promise.all(reads.map((read) => this.#watch(random.pick(this.#cluster.nodes), read)));
    await time.pass(60);
    if (!expires && (await this.#complete(change)).status === 501) return;
    for (const { result, detail } of watchers) await this.#cluster.expect('watch-stuck', result, detail);
    if (expires && time.now < createdAt + ttl) fail('wrong-response', `TTL=${ttl} ms > ${time.now - createdAt} ms`);
    // The model knows whether the lock is free, held or delayed now.
    const next = { ...operation, value: this.#clients.newValue(), session: await this.#createSession(0) };
    await this.#complete(lockRequest({ ...next, verb: 'lock' }));
  }

  /** Cuts off a node. The others must write, its blocking query must fail, and old messages must not make it serve an old value. */
  async checkIsolation(): Promise<void> {
    const { run, nodes, network } = this.#cluster;
    if (nodes.length < 3) return;
    const [random, clients] = [this.#random, this.#clients];
    const read: ClientRequest = { kind: 'get', key: 'probe', mode: 'consistent' };
    await this.#cluster.catchUp();
    const victim = (random.happens(0.75) && this.#cluster.leader) || random.pick(nodes);
    const others = nodes.filter((node) => node !== victim);
    const kind = random.pick(['partition', 'partition', 'deaf', nodes.length > 3 ? 'partial-cut' : 'mute'] as const);
    const isNotifiedSoon = run.hasIndexes && run.plan.holdTimeout <= 1_000 && (kind === 'partition' || kind === 'deaf');
    const watcher = isNotifiedSoon && (await this.#watch(victim, read));
    await run.time.pass(100);
    // The victim receives a read, but not the replies that confirm it. They arrive later, and so does the read again.
    network.cuts.set(victim.id, cutOf('deaf', [victim.id], ''));
    void clients.send(random.pick(others), read);
    await run.time.pass(5);
    network.repeatMessages(victim.id);
    await run.time.pass(40);
    network.cuts.set(victim.id, cutOf(kind, [victim.id], random.pick(others).id));
    run.record(kind, [victim.id]);
    // A cut-off leader appends a configuration, which the next leader overwrites.
    if (kind === 'partition' && victim.state.role === 'leader')
      void victim.request('PUT', `/v1/operator/raft/peer?id=never&address=never:1&version=${victim.state.members}`);
    await this.#cluster.expect('majority-stuck', () => clients.write(random.pick(others), 'probe'), 'PUT /v1/kv');
    void clients.send(victim, read);
    await run.time.pass(5);
    network.repeatMessages(victim.id);
    run.record('repeated-messages', [victim.id]);
    await run.time.pass(100);
    if (watcher) await this.#cluster.expect('watch-keeps-waiting', watcher.result, watcher.detail);
    this.#cluster.heal(nodes);
    await this.#cluster.catchUp();
  }

  /** Restarts all nodes, so that the other checks see what is on their disks. */
  async checkRestart(): Promise<void> {
    const { run, nodes } = this.#cluster;
    run.record(
      'crash',
      nodes.map(({ id }) => id),
    );
    for (const node of nodes) node.kill();
    this.#cluster.heal(nodes);
    await this.#cluster.catchUp();
  }

  /** Many large lists at once must cause no election. The model checks every tenth response, while one of the keys changes. */
  async measureReaders(): Promise<RunResult['excess']> {
    const { run, nodes } = this.#cluster;
    for (const name of 'abc')
      await this.#complete({
        kind: 'put',
        key: `large/${name}`,
        value: this.#clients.newValue().padEnd(400_000),
        flags: 0,
      });
    await this.#cluster.catchUp();
    run.record('readers', []);
    run.cost.elections = 0;
    const list: ClientRequest = { kind: 'list', prefix: 'large/', mode: this.#random.pick(['consistent', 'default']) };
    const read = (_: unknown, i: number): Promise<HttpResult> => {
      const node = this.#random.pick(nodes);
      return i % 10 === 0 ? this.#clients.send(node, list) : node.request(...toHttp(list));
    };
    const readers = Array.from({ length: readerCount }, read);
    await this.#clients.write(this.#random.pick(nodes), 'large/small');
    await Promise.all([...readers, ...nodes.map((node) => this.#clients.send(node, list))]);
    await run.time.pass(400);
    return run.cost.elections > 0 ? { kind: 'elections', amount: run.cost.elections, limit: 0 } : undefined;
  }

  async #createSession(ttl: number): Promise<string> {
    const session = { ...randomSession(this.#random, this.#clients.newValue()), ttl };
    return JSON.parse((await this.#complete({ kind: 'session-create', session })).text).ID;
  }

  /** Starts a blocking query that waits for the next change. `result` returns its response when there is one. */
  async #watch(
    node: SimulatedNode,
    read: ClientRequest,
  ): Promise<{ result(): HttpResult | undefined; detail: string }> {
    const { headers } = await this.#complete('mode' in read ? { ...read, mode: 'consistent' } : read);
    const index = Number(headers?.['X-Consul-Index'] ?? 0);
    let response: HttpResult | undefined;
    void this.#clients.send(node, { ...read, blocking: { index, wait: longWait } }).then((result) => {
      response = result;
    });
    return { result: () => response, detail: `${node.id}: ${JSON.stringify(read)}` };
  }

  /** Repeats a request until the cluster answers it. */
  async #complete(request: ClientRequest): Promise<HttpResult> {
    let response: HttpResult = { status: 'refused', text: '' };
    const isAnswered = async (): Promise<boolean> => {
      // A repeated value could leave the index of its key unchanged.
      const next = request.kind === 'put' ? { ...request, value: this.#clients.newValue() + request.value } : request;
      response = await this.#clients.send(this.#random.pick(this.#cluster.nodes), next);
      return typeof response.status === 'number' && response.status !== 500 && response.status !== 429;
    };
    await this.#cluster.expect('cluster-stuck', isAnswered, request.kind);
    return response;
  }
}
