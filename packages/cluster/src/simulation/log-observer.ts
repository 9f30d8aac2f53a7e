/** Checks that there is one leader per term, and that all nodes apply the same entries and have the same data. */
import type { StateSummary } from '@weekend/process';
import type { Address } from '@weekend/protocol';
import { type Entry, entriesAfter, type Index, type State, sorted } from '@weekend/raft';
import { describe } from '@weekend/raft/deploy';
import { formatLocks, LockModel, lockPrefix } from './lock-model.ts';
import type { RunContext } from './run-context.ts';

/** What a node has applied since its previous summary. */
interface Progress {
  after: Index;
  entries: Entry[];
  keys: string;
  locks: string;
}

export class LogObserver {
  readonly #run: RunContext;
  readonly #leaders = new Map<unknown, Address>();
  /** A power failure can undo a node's progress, so it counts only when its summary is durable. */
  readonly #progress = new WeakMap<StateSummary, Progress>();
  readonly #entries = new Map<Index, Entry>();
  readonly #data = new Map<Index, Progress & { id: Address }>();

  constructor(run: RunContext) {
    this.#run = run;
  }

  /** Returns the function `describe` for one run of a node. */
  describer(): (state: State) => StateSummary {
    let applied = 0;
    return (state) => {
      const summary = describe(state);
      if (state.lastApplied === applied) return summary;
      const after = Math.max(applied, state.snapshot?.lastIndex ?? 0);
      applied = state.lastApplied;
      this.#progress.set(summary, {
        after,
        entries: entriesAfter(state.log, after, applied - after),
        keys: keysOf(state),
        locks: locksOf(state),
      });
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
      if (known.term !== entry.term)
        this.#run.fail('different-data', `${id}: ${index}@${entry.term} ≠ ${index}@${known.term}`);
    }
    const index = Number(summary.lastApplied);
    const first = this.#data.get(index) ?? { ...progress, id };
    this.#data.set(index, first);
    for (const part of ['keys', 'locks'] as const)
      if (first[part] !== progress[part])
        this.#run.fail('different-data', `lastApplied=${index}\n${first.id}: ${first[part]}\n${id}: ${progress[part]}`);
  }

  /** Compares the nodes' locks and the clients' responses with the model. `responses`: whether each value was written. */
  checkAgainstModel(responses: ReadonlyMap<string, boolean>): void {
    const model = new LockModel();
    for (let index = 1; index <= this.#entries.size; index++) {
      const entry = this.#entries.get(index);
      // In rare runs, an entry is durable only as part of a snapshot. The model cannot continue after it.
      if (!entry) return;
      model.apply(entry.command);
      const data = this.#data.get(index);
      if (data && data.locks !== model.format())
        this.#run.fail('wrong-lock', `lastApplied=${index}\n${data.id}: ${data.locks}\n≠ ${model.format()}`);
    }
    for (const [value, isWritten] of responses)
      if (model.outcomes.get(value) !== isWritten)
        this.#run.fail(model.outcomes.has(value) ? 'wrong-lock' : 'lost-write', value);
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

const keysOf = ({ kv }: State): string =>
  kv.machine.pairs
    .map(({ key, value, createIndex, modifyIndex }) => `${key}=${value}(${createIndex},${modifyIndex})`)
    .join(' ');

function locksOf({ kv, locks }: State): string {
  const keys = sorted.findByPrefix(kv.machine.pairs, lockPrefix).map(({ key, value, createIndex }) => {
    const lock = sorted.find(locks?.locks ?? [], key);
    return { key, value, holder: lock?.createIndex === createIndex ? lock.session : null };
  });
  return formatLocks(keys, locks?.sessions.map(({ key }) => key) ?? []);
}
