/** The phases of a run: the first start, the operator's steps, faults, progress with only a majority, progress with all nodes, probes, cost, and the clients' responses. */
import { Random } from '@weekend/simulator';
import { SimulatedClients } from './clients/simulated-clients.ts';
import type { SimulatedCluster } from './computer/simulated-cluster.ts';
import type { SimulatedNode } from './computer/simulated-node.ts';
import { injectFault } from './inject-fault.ts';
import { checkResponses } from './model/check-responses.ts';
import { startCluster } from './operator/first-start.ts';
import { checkMemberRequests } from './operator/member-requests.ts';
import { Operator } from './operator/operator.ts';
import { OperatorSteps } from './operator/operator-steps.ts';
import { Probes } from './probes.ts';
import type { RunResult } from './run-context.ts';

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
    await startCluster(this.#cluster);
    const { steps, firstStart } = this.#cluster.run.plan;
    if (steps.length > 0 || firstStart === 'earlier-release')
      await new OperatorSteps(this.#cluster, this.#operator, this.clients).run();
    await this.#injectFaults();
    const withMajority = await this.#healMajority();
    await this.#healAll();
    const { run, nodes } = this.#cluster;
    const probes = new Probes(this.#cluster, this.clients);
    await probes.checkRemovedNodes();
    await probes.checkWatchers();
    if (run.plan.probes.includes('isolation')) await probes.checkIsolation();
    if (run.plan.probes.includes('restart')) await probes.checkRestart();
    const withAll = await this.#measureCost(nodes);
    const withReaders = run.plan.probes.includes('readers') ? await probes.measureReaders() : undefined;
    if (run.plan.hasMembership && run.plan.probes.includes('members'))
      await checkMemberRequests(this.#cluster, this.clients);
    await this.#checkResponses();
    return withMajority ?? withAll ?? withReaders;
  }

  async #injectFaults(): Promise<void> {
    const { plan, time } = this.#cluster.run;
    this.#cluster.run.faultsEnd = time.now + plan.duration;
    for (let i = 0; i < plan.clients; i++) void this.clients.runClient(i);
    for (const fault of plan.faults) time.after(fault.at, () => injectFault(this.#cluster, this.#operator, fault));
    await time.pass(plan.duration);
  }

  /** Leaves as many nodes broken as Raft tolerates. Healing all nodes would hide a cluster that needs all of them. */
  async #healMajority(): Promise<RunResult['excess']> {
    const cluster = this.#cluster;
    const change = this.#operator.current;
    // A leader that reaches a majority through a partial cut stays the leader, and the other nodes stay behind.
    const hasPartialCut = ({ id }: SimulatedNode): boolean => {
      const cut = cluster.network.cuts.get(id);
      return (
        cut !== undefined && cluster.nodes.some((other) => other.id !== id && !cut(id, other.id) && !cut(other.id, id))
      );
    };
    // A node that is added or removed may not be a voter. A node that is replaced may be a voter and down.
    const reserve = change === 'add' || change === 'remove' ? 1 : 2;
    const tolerated = Math.floor((cluster.nodes.length - 1 - (change ? reserve : 0)) / 2);
    const broken = cluster.nodes
      .filter((node) => cluster.isBroken(node) && !hasPartialCut(node))
      .slice(0, Math.max(0, tolerated));
    if (broken.length === 0) return undefined;
    const healthy = () => cluster.nodes.filter((node) => !broken.includes(node));
    cluster.heal(healthy());
    const write = (inTransaction = false) => this.clients.write(this.#random.pick(healthy()), 'probe', inTransaction);
    await cluster.expect('majority-stuck', write, 'PUT /v1/kv');
    // A node refuses transactions if stage 05 keeps no indexes.
    if (cluster.run.hasIndexes) await cluster.expect('majority-stuck', () => write(true), 'PUT /v1/txn');
    return change ? undefined : this.#measureCost(healthy());
  }

  async #healAll(): Promise<void> {
    this.#cluster.heal(this.#cluster.nodes);
    // A late request of a client could change the keys that the probes use.
    await this.#cluster.expect('cluster-stuck', () => this.clients.calls.every(({ end }) => end), 'HTTP');
    await this.#checkResponses();
    await this.#cluster.expect('change-stuck', () => !this.#operator.current, this.#operator.current);
    await this.#write();
    await this.#cluster.catchUp();
  }

  async #measureCost(nodes: readonly SimulatedNode[]): Promise<RunResult['excess']> {
    const { run } = this.#cluster;
    // Waits for the last delayed messages.
    await run.time.pass(400);
    await this.#cluster.catchUp(nodes);
    Object.assign(run.cost, { saved: 0, sent: 0, elections: 0 });
    for (let i = 0; i < quietWrites; i++) await this.#write(nodes);
    for (const kind of ['elections', 'saved', 'sent'] as const) {
      const amount = Math.ceil(run.cost[kind] / quietWrites / nodes.length);
      if (amount > costLimits[kind]) return { kind, amount, limit: costLimits[kind] };
    }
    return undefined;
  }

  async #checkResponses(): Promise<void> {
    const { run, observer } = this.#cluster;
    // After one more write, the observer has seen the entries of all earlier responses.
    await this.#write();
    checkResponses(run, this.clients.calls, observer.replayLog());
  }

  #write(nodes = this.#cluster.nodes): Promise<void> {
    return this.#cluster.expect(
      'cluster-stuck',
      () => this.clients.write(this.#random.pick(nodes), 'probe'),
      'PUT /v1/kv',
    );
  }
}
