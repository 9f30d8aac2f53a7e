/** Leads through an ending: start five nodes, put a key, kill the leader, and get the key. */
import { type Signal, signal } from '@preact/signals';
import { words } from '../../messages/words.ts';
import type { Runtime } from '../cluster/start-options.tsx';
import { findAgreedLeader, type GuidedCluster, hasMajority, type Phase, type Progress } from './guided-cluster.ts';

export const phasesOf = {
  election: ['start', 'kill', 'done'],
  store: ['start', 'put', 'kill', 'get', 'done', 'minority', 'unconfirmed', 'majority', 'recovered'],
} as const satisfies Record<string, readonly Phase[]>;

/** In these phases, too few nodes run to elect a leader. */
const withoutLeader: readonly Phase[] = ['start', 'minority', 'unconfirmed'];

export class Guide {
  readonly progress: Signal<Progress> = signal({ phase: 'start', value: '' });
  /** The value in the form. */
  readonly input: Signal<string> = signal('Kyoto');
  /** The last leader that all running nodes followed. */
  readonly leader: Signal<string> = signal('');
  readonly isWaiting: Signal<boolean> = signal(true);
  /** Why the last action has failed. */
  readonly failure: Signal<string> = signal('');
  readonly cluster: GuidedCluster;
  readonly #phases: readonly Phase[];
  #runtime: Runtime = 'process';

  constructor(cluster: GuidedCluster, phases: readonly Phase[]) {
    this.cluster = cluster;
    this.#phases = phases;
  }

  resume(): Promise<void> {
    return this.#advance(async () => (await this.cluster.resume()) ?? this.progress.peek());
  }

  /** Takes the action of `phase`. After a failure, the student can repeat the action, or start again. */
  act(phase: Phase, runtime: Runtime = 'process'): Promise<void> {
    this.#runtime = runtime;
    if (phase === 'start') this.progress.value = { phase, value: '' };
    const next = this.#phases[this.#phases.indexOf(phase) + 1] ?? phase;
    return this.#advance(async () => ({ ...this.progress.peek(), ...(await this.#actions[phase]?.()), phase: next }));
  }

  restart(restartNodes: () => Promise<unknown>): Promise<void> {
    return this.#advance(() => restartNodes().then(() => ({ phase: 'put', value: '' })));
  }

  /** Returns to the start, because the results so far belong to earlier code. An action that is under way gets a new result. */
  forgetProgress(resetNodes: () => Promise<void>): void {
    if (this.isWaiting.peek()) return;
    this.progress.value = { phase: 'start', value: '' };
    void this.#advance(() => resetNodes().then(() => this.progress.peek()));
  }

  expectsOutage(): boolean {
    const { phase } = this.progress.value;
    if (phase === 'kill' || phase === 'done') return this.isWaiting.value;
    return phase === 'minority' || (phase === 'unconfirmed' && !this.failure.value);
  }

  /** Returns whether a put or a get has failed, although enough nodes run. */
  hasRequestFailed(): boolean {
    const isRequest = ['put', 'get', 'majority'].includes(this.progress.value.phase);
    return isRequest && this.failure.value !== '' && hasMajority(this.cluster.nodes());
  }

  /** Notices an election that no action has caused. An effect must call this method, because it reads signals. */
  followLeader(): void {
    const leader = findAgreedLeader(this.cluster.nodes());
    if (leader && !this.isWaiting.value) this.leader.value = leader;
  }

  /** Returns the stopped node that the optional part starts again. */
  stoppedNode(): string {
    return this.cluster.nodes().find(({ isDown }) => isDown)?.name ?? '';
  }

  async #advance(action: () => Promise<Progress>): Promise<void> {
    this.isWaiting.value = true;
    this.failure.value = '';
    try {
      const progress = await action();
      if (!withoutLeader.includes(progress.phase)) this.leader.value = await this.cluster.waitForLeader();
      this.progress.value = progress;
      this.cluster.remember?.(progress);
    } catch (error) {
      this.failure.value = (error as Error).message;
    }
    this.isWaiting.value = false;
  }

  /** The action of each phase. It returns the facts that it has changed. */
  readonly #actions: Partial<Record<Phase, () => Promise<Partial<Progress>> | Promise<void>>> = {
    start: () => this.cluster.start(this.#runtime),
    put: () => this.#put(),
    kill: () => this.#killLeader(),
    get: async () => ({ survival: await this.cluster.get(this.progress.peek().value) }),
    done: () => this.#killMajority(),
    minority: () => this.#putWithoutMajority(),
    unconfirmed: () => this.cluster.restart(this.stoppedNode()),
    majority: () => this.#put(),
  };

  async #put(): Promise<Partial<Progress>> {
    const value = this.input.peek();
    await this.cluster.put(value);
    return { value };
  }

  async #putWithoutMajority(): Promise<void> {
    const [{ status }] = await Promise.allSettled([this.#put()]);
    if (status === 'fulfilled') throw new Error(words.peek().finish.wrongConfirmation);
  }

  async #killLeader(): Promise<Partial<Progress>> {
    const killed = await this.cluster.waitForLeader();
    await this.cluster.kill(killed);
    return { killed };
  }

  /** Leaves the leader and one follower. */
  async #killMajority(): Promise<void> {
    const followers = this.cluster.nodes().filter(({ name, isDown }) => !isDown && name !== this.leader.peek());
    for (const { name } of followers.slice(1)) await this.cluster.kill(name);
  }
}
