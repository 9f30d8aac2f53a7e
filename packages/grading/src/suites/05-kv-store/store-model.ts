/** A model of the state machine. It applies the same writes as a follower, and checks the follower's reads. */

import type { Index, Pair, Read, RequestId, Write } from '@weekend/raft';
import { sorted, withoutFeatures } from '@weekend/raft';
import type { CheckFailed } from '../../check.ts';
import { check, failure } from './check.ts';
import { formatRequest, get, keyOf, list, noSession, quote } from './client-requests.ts';
import type { Follower } from './follower.ts';
import type { AboutKey, IndexSource, PairField } from './texts/store.en.ts';

export class StoreModel {
  readonly pairs: Map<string, Pair> = new Map();
  /** The latest `seq` of each session. */
  readonly sessions: Map<string, number> = new Map();
  /** The index of the last change to each key, including deleted ones. */
  readonly changes: Map<string, Index> = new Map();
  readonly #follower: Follower;
  readonly #hasIndexes: boolean;
  /** The prefixes of all deleted trees. */
  readonly #trees = new Set<string>();
  /** The index that the last list of each prefix returned. */
  readonly #listed = new Map<string, Index>();
  /** For each key whose last write had to change nothing: the entry of that write, and the reason. */
  readonly #ignored = new Map<string, AboutKey['ignored']>();
  #changedAt: Index = 0;

  constructor(follower: Follower, { comparesIndexes = true } = {}) {
    this.#follower = follower;
    this.#hasIndexes = comparesIndexes && !follower.avoided.has('flags');
  }

  /** Applies a write to the follower and to the model. */
  apply(asked: Write, id: RequestId = noSession): void {
    const write = withoutFeatures(asked, this.#follower.avoided);
    const index = this.#follower.applies(write, id);
    const isRepeated = id.session !== null && id.seq <= (this.sessions.get(id.session) ?? 0);
    if (id.session !== null && !isRepeated) this.sessions.set(id.session, id.seq);
    if (isRepeated || 'cas' in write) this.#ignored.set(keyOf(write), { index, isRepeated });
    if (!isRepeated) this.#write(write, index);
  }

  /** Applies many writes with one message. */
  applyAll(writes: readonly Write[]): void {
    const first = this.#follower.appliesAll(writes) - writes.length + 1;
    for (const [i, write] of writes.entries()) this.#write(write, first + i);
  }

  #write(write: Write, index: Index): void {
    for (const key of write.kind === 'delete-tree' ? this.#keys(write.prefix) : [write.key]) {
      const before = this.pairs.get(key);
      if ('cas' in write && write.cas !== (before?.modifyIndex ?? 0)) return;
      if (write.kind === 'put') {
        const { value, flags } = write;
        this.pairs.set(key, { key, value, flags, createIndex: before?.createIndex ?? index, modifyIndex: index });
      } else if (!this.pairs.delete(key)) return;
      if (write.kind === 'delete-tree') this.#trees.add(write.prefix);
      this.changes.set(key, index);
      this.#ignored.delete(key);
      this.#changedAt = index;
    }
  }

  compareList(prefix: string): void {
    if (this.#follower.avoided.has('list')) return;
    const read = list(prefix, 'stale');
    const { pairs, index } = this.#follower.lists(prefix);
    const keys = this.#keys(prefix);
    this.#comparePairs(read, pairs, keys);
    if (!this.#hasIndexes) return;
    const changes = [...this.changes].filter(([key]) => key.startsWith(prefix)).map(([, at]) => at);
    const expected = changes.length === 0 ? this.#changedAt : Math.max(...changes);
    // As in Consul, a deleted tree may leave only one tombstone, at its own prefix. A longer prefix without keys then has
    // the index of the whole store.
    const isInDeletedTree = [...this.#trees].some((tree) => prefix !== tree && prefix.startsWith(tree));
    const max = keys.length === 0 && isInDeletedTree ? this.#changedAt : expected;
    this.#checkIndex(read, index, expected, changes.length === 0 ? 'store' : 'prefix', max);
    const before = this.#listed.get(prefix) ?? 0;
    check(index >= before, 'index-decreased', { request: formatRequest(read), before, after: index });
    this.#listed.set(prefix, index);
  }

  compareKey(key: string): void {
    const read = get(key, 'stale');
    const pair = this.pairs.get(key);
    const { pairs, index } = this.#follower.gets(key);
    this.#comparePairs(read, pairs, [key]);
    if (this.#hasIndexes) this.#checkIndex(read, index, pair?.modifyIndex ?? this.#changedAt, pair ? 'pair' : 'store');
  }

  /** Also reads the keys that only the follower has, because a wrong `apply` can invent any key. */
  compareAllKeys(): void {
    const stored = this.#follower.node.state.kv.machine.pairs.map((pair) => String(pair?.key));
    for (const key of new Set([...this.pairs.keys(), ...stored])) this.compareKey(key);
  }

  #checkIndex(read: Read, found: Index, expected: Index, source: IndexSource, max = expected): void {
    if (found >= expected && found <= max) return;
    const { changedAt, pairs, graves } = this.#follower.node.state.kv.machine;
    const changes = [...graves, ...pairs.map(({ key, modifyIndex }) => ({ key, index: modifyIndex }))];
    const stored = changes.filter(({ key }) => key.startsWith(keyOf(read))).map(({ index }) => index);
    const isStored = changedAt === this.#changedAt && (source !== 'prefix' || Math.max(...stored) === expected);
    throw failure('wrong-index', { request: formatRequest(read), field: 'index', found, expected, source, isStored });
  }

  /** Reports the first difference between the pairs of a reply and the model's pairs with these keys. */
  #comparePairs(read: Read, pairs: readonly Pair[], keys: readonly string[]): void {
    const request = formatRequest(read);
    const own = keys.flatMap((key) => this.pairs.get(key) ?? []);
    const about = (key: string) => {
      const isStored = Boolean(sorted.find(this.#follower.node.state.kv.machine.pairs, key)) === this.pairs.has(key);
      const history = { entry: this.changes.get(key) ?? 0, ignored: this.#ignored.get(key) ?? null };
      return { request, key, ...history, isStored, hasSessions: this.sessions.size > 0 };
    };
    const [foundKeys, ownKeys] = [new Set(pairs.map(({ key }) => key)), new Set(own.map(({ key }) => key))];
    for (const key of ownKeys) if (!foundKeys.has(key)) throw failure('key-missing', about(key));
    for (const key of foundKeys)
      if (!ownKeys.has(key)) throw failure('key-unexpected', { ...about(key), exists: this.pairs.has(key) });
    const next = pairs.findIndex(({ key }, i) => i > 0 && key <= (pairs[i - 1] as Pair).key);
    check(next < 0, 'keys-unsorted', { request, key: pairs[next - 1]?.key ?? '', next: pairs[next]?.key ?? '' });
    const fields = this.#hasIndexes ? pairFields : (['value'] as const);
    for (const [i, pair] of own.entries()) {
      const field = fields.find((name) => pairs[i]?.[name] !== pair[name]);
      if (field) throw wrongField(about(pair.key), field, pairs[i]?.[field], pair[field]);
    }
  }

  #keys(prefix: string): string[] {
    return [...this.pairs.keys()].filter((key) => key.startsWith(prefix)).sort();
  }
}

/** The fields that the task defines. A solution may add others. */
const pairFields = ['value', 'flags', 'createIndex', 'modifyIndex'] as const;

export function wrongField(about: AboutKey, field: PairField, ...values: unknown[]): CheckFailed {
  const [found, expected] = values.map((value) => (typeof value === 'string' ? quote(value) : String(value)));
  return failure('wrong-pair-field', { ...about, field, found: found ?? '', expected: expected ?? '' });
}
