/** The phases of a run: faults, progress with only a majority, progress with all nodes, cost, and the clients' history. */
import { keyedRegisterModel, linearizable } from '@weekend/checkers';
import type { Millis } from '@weekend/protocol';
import { Random } from '@weekend/simulator';
import type { SimulatedCluster } from './computer/simulated-cluster.ts';
import type { SimulatedNode } from './computer/simulated-node.ts';
import { injectFault } from './inject-fault.ts';
import { Operator } from './operator.ts';
import type { ProblemKind, RunResult } from './run-context.ts';
import { SimulatedClients } from './simulated-clients.ts';

/** The time in which a cluster must make each step of progress. */
const progressTimeout: Millis = 30_000;

/** The number of writes whose cost is measured, and the limits in characters per write and node. */
const quietWrites = 10;
const costLimits = { saved: 2_000, sent: 5_000, elections: 0 };

export class Phases {
  readonly clients: SimulatedClients;
  readonly #cluster: SimulatedCluster;
  readonly #operator: Operator;
  readonly #random: Random;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.clients = new SimulatedClients(cluster);
    this.#operator = new Operator(cluster);
    this.#random = new Random(cluster.run.plan.seed, 'phases');
  }

  async run(): Promise<RunResult['excess']> {
    await this.#injectFaults();
    const withMajority = await this.#healMajority();
    await this.#healAll();
    await this.#checkBlockingQuery();
    const withAll = await this.#measureCost(this.#cluster.nodes);
    await this.#checkHistory();
    return withMajority ?? withAll;
  }

  async #injectFaults(): Promise<void> {
    const { plan, time } = this.#cluster.run;
    for (let i = 0; i < plan.clients; i++) void this.clients.runClient(i);
    for (const fault of plan.faults) time.after(fault.at, () => injectFault(this.#cluster, this.#operator, fault));
    await time.pass(plan.duration);
  }

  /** Leaves as many nodes broken as Raft tolerates. Healing all nodes would hide a cluster that needs all of them. */
  async #healMajority(): Promise<RunResult['excess']> {
    const cluster = this.#cluster;
    const change = this.#operator.current;
    // A node that is added or removed may not be a voter. A node that is replaced may be a voter and down.
    const reserve = change === 'add' || change === 'remove' ? 1 : 2;
    const tolerated = Math.floor((cluster.nodes.length - 1 - (change ? reserve : 0)) / 2);
    const broken = cluster.nodes.filter((node) => cluster.isBroken(node)).slice(0, Math.max(0, tolerated));
    if (broken.length === 0) return undefined;
    const healthy = () => cluster.nodes.filter((node) => !broken.includes(node));
    cluster.heal(healthy());
    await this.#expect('majority-stuck', () => this.clients.write(this.#random.pick(healthy()), 'probe'), 'PUT /v1/kv');
    await this.#expect(
      'majority-stuck',
      () => this.clients.write(this.#random.pick(healthy()), 'probe', true),
      'PUT /v1/txn',
    );
    return change ? undefined : this.#measureCost(healthy());
  }

  async #healAll(): Promise<void> {
    this.#cluster.heal(this.#cluster.nodes);
    await this.#checkResponses();
    await this.#expect('change-stuck', () => !this.#operator.current, this.#operator.current);
    await this.#write();
    await this.#catchUp(this.#cluster.nodes);
  }

  async #checkBlockingQuery(): Promise<void> {
    const node = this.#anyNode();
    let hasReturned = false;
    void node.request('GET', `/v1/kv/probe?index=${node.state.lastApplied}&stale`).then(() => {
      hasReturned = true;
    });
    await this.#cluster.run.time.pass(5);
    await this.#write(this.#cluster.nodes, this.#random.happens(0.5));
    await this.#expect('watch-stuck', () => hasReturned, node.id);
  }

  async #measureCost(nodes: readonly SimulatedNode[]): Promise<RunResult['excess']> {
    const { run } = this.#cluster;
    // Waits for the last delayed messages.
    await run.time.pass(400);
    await this.#catchUp(nodes);
    Object.assign(run.cost, { saved: 0, sent: 0, elections: 0 });
    for (let i = 0; i < quietWrites; i++) await this.#write(nodes);
    for (const kind of ['elections', 'saved', 'sent'] as const) {
      const amount = Math.ceil(run.cost[kind] / quietWrites / nodes.length);
      if (amount > costLimits[kind]) return { kind, amount, limit: costLimits[kind] };
    }
    return undefined;
  }

  async #checkHistory(): Promise<void> {
    const { clients } = this;
    await Promise.all(
      clients.keys.map((key) => this.#expect('cluster-stuck', () => clients.read(this.#anyNode(), key), 'GET /v1/kv')),
    );
    await this.#checkResponses();
    const verdict = linearizable(clients.history, keyedRegisterModel);
    if (verdict.kind === 'illegal') this.#cluster.run.fail('not-linearizable', verdict.evidence.words);
  }

  async #checkResponses(): Promise<void> {
    const responses = new Map(this.clients.responses);
    // After one more write, the observer has seen the entries of all earlier responses.
    await this.#write();
    this.#cluster.observer.checkAgainstModel(responses);
  }

  #write(nodes = this.#cluster.nodes, inTransaction = false): Promise<void> {
    return this.#expect(
      'cluster-stuck',
      () => this.clients.write(this.#random.pick(nodes), 'probe', inTransaction),
      inTransaction ? 'PUT /v1/txn' : 'PUT /v1/kv',
    );
  }

  #catchUp(nodes: readonly SimulatedNode[]): Promise<void> {
    return this.#expect('node-behind', () => {
      const { leader } = this.#cluster;
      return (
        leader &&
        nodes.every(
          ({ state }) => state.leader === leader.id && Number(state.lastApplied) >= Number(leader.state.commitIndex),
        )
      );
    });
  }

  async #expect(problem: ProblemKind, condition: () => unknown, detail?: string): Promise<void> {
    const { time, fail } = this.#cluster.run;
    if (await time.until(condition, progressTimeout)) return;
    fail(problem, detail);
    // The run ends before this time has passed, so the next phase does not start.
    await time.pass(1);
  }

  #anyNode(): SimulatedNode {
    return this.#random.pick(this.#cluster.nodes);
  }
}
