/** Checks that there is one leader per term, and that all nodes apply the same entries and have the same data. */
import type { StateSummary } from '@weekend/process';
import type { Address } from '@weekend/protocol';
import {
  type Command,
  type Entry,
  entriesAfter,
  type Index,
  type LockSession,
  type RequestId,
  type State,
  sorted,
} from '@weekend/raft';
import { describe } from '@weekend/raft/deploy';
import type { RunContext } from '../run-context.ts';
import { nameOf, type Step } from './check-responses.ts';
import { formatKey, type Key, type Operation, StoreModel } from './store-model.ts';

/** What a node has applied since its previous summary. */
interface Progress {
  after: Index;
  entries: Entry[];
  data: string;
}

export class LogObserver {
  /** The highest index that a node has applied and saved, and the highest that any has applied. */
  committedIndex: Index = 0;
  appliedIndex: Index = 0;
  readonly #run: RunContext;
  readonly #leaders = new Map<unknown, Address>();
  /** A power failure can undo a node's progress, so it counts only when its summary is durable. */
  readonly #progress = new WeakMap<StateSummary, Progress>();
  readonly #entries = new Map<Index, Entry>();
  readonly #data = new Map<Index, { id: Address; data: string }>();
  readonly #requests = new Set<string>();
  #latest: State | undefined;

  constructor(run: RunContext) {
    this.#run = run;
  }

  hasCommitted(id: RequestId | undefined): boolean {
    return this.#requests.has(JSON.stringify(id));
  }

  modifyIndexOf(key: string): Index {
    return sorted.find(this.#latest?.kv.machine.pairs ?? [], key)?.modifyIndex ?? 0;
  }

  /** Returns the function `describe` for one run of a node. */
  describer(): (state: State) => StateSummary {
    let applied = 0;
    return (state) => {
      const summary = describe(state);
      if (state.lastApplied === applied) return summary;
      const after = Math.max(applied, state.snapshot?.lastIndex ?? 0);
      applied = state.lastApplied;
      if (applied > this.appliedIndex) [this.appliedIndex, this.#latest] = [applied, state];
      const data = this.#format(keysOf(state), state.locks?.sessions ?? []);
      this.#progress.set(summary, { after, entries: entriesAfter(state.log, after, applied - after), data });
      return summary;
    };
  }

  onDurable(id: Address, summary: StateSummary): void {
    if (summary.role === 'leader') this.#onLeader(id, summary.term);
    const progress = this.#progress.get(summary);
    if (!progress) return;
    for (const [i, entry] of progress.entries.entries()) {
      const index = progress.after + i + 1;
      const known = this.#entries.get(index) ?? entry;
      this.#entries.set(index, known);
      this.#requests.add(JSON.stringify(requestOf(entry.command)?.id ?? null));
      if (known.term !== entry.term)
        this.#run.fail('different-data', `${id}: ${index}@${entry.term} ≠ ${index}@${known.term}`);
    }
    const index = Number(summary.lastApplied);
    this.committedIndex = Math.max(this.committedIndex, index);
    const first = this.#data.get(index) ?? { id, data: progress.data };
    this.#data.set(index, first);
    if (first.data !== progress.data)
      this.#run.fail('different-data', `lastApplied=${index}\n${first.id}: ${first.data}\n${id}: ${progress.data}`);
  }

  /**
   * Applies the committed log to the model, and compares the nodes' data with it. In rare runs, an entry is durable only as part of
   * a snapshot. The result then ends before this entry.
   */
  replayLog(): Step[] {
    let model = new StoreModel(this.#run.plan.firstIndex);
    const steps: Step[] = [{ model }];
    const requests = new Set<string>();
    for (let entry = this.#entries.get(model.index + 1); entry; entry = this.#entries.get(model.index + 1)) {
      const { command } = entry;
      model = new StoreModel(model.index + 1, model);
      model.advanceTo(command);
      const request = requestOf(command);
      const isNew = request?.id.session && requests.size < requests.add(`${request.id.session} ${request.id.seq}`).size;
      steps.push(isNew ? { model, operation: nameOf(request.ask), outcome: model.perform(request.ask) } : { model });
      const node = this.#data.get(model.index);
      const expected = node && this.#format([...model.keys.values()], [...model.sessions.values()]);
      if (node && node.data !== expected)
        this.#run.fail('wrong-data', `lastApplied=${model.index}\n${node.id}: ${node.data}\n≠ ${expected}`);
    }
    return steps;
  }

  #format(keys: readonly Key[], sessions: readonly LockSession[]): string {
    const texts = keys.map((key) => formatKey(key, this.#run.hasIndexes));
    return [...texts, ...sessions.map(({ key, expiresAt }) => `${key}(until ${expiresAt})`)].sort().join(' ');
  }

  #onLeader(id: Address, term: unknown): void {
    const known = this.#leaders.get(term);
    if (known === id) return;
    this.#leaders.set(term, id);
    this.#run.cost.elections++;
    this.#run.record('elected', [id]);
    if (known) this.#run.fail('two-leaders', `${known}@${term}, ${id}@${term}`);
  }
}

const requestOf = (command: Command): { id: RequestId; ask: Operation } | undefined =>
  command.kind === 'write' ? { id: command.id, ask: command.write } : command.lock;

const keysOf = ({ kv, locks }: State): Key[] =>
  kv.machine.pairs.map((pair) => {
    const lock = sorted.find(locks?.locks ?? [], pair.key);
    return { ...pair, ...(lock?.createIndex === pair.createIndex ? lock : { session: null, lockIndex: 0 }) };
  });
