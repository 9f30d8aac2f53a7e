/** A model of the state machine. It applies the same writes as a follower, and checks the follower's reads. */

import { findDifference } from '@weekend/protocol';
import type { Index, Pair, RequestId, Write } from '@weekend/raft';
import { withoutFeatures } from '@weekend/raft';
import { check, failure } from './check.ts';
import { noSession } from './client-requests.ts';
import type { Follower } from './follower.ts';

export class StoreModel {
  readonly pairs: Map<string, Pair> = new Map();
  /** The latest `seq` of each session. */
  readonly sessions: Map<string, number> = new Map();
  /** The index of the last change to each key, including deleted ones. */
  readonly changes: Map<string, Index> = new Map();
  readonly #follower: Follower;
  /** The prefixes of all deleted trees. */
  readonly #trees = new Set<string>();
  /** The index that the last list of each prefix returned. */
  readonly #listed = new Map<string, Index>();
  #changedAt: Index = 0;

  constructor(follower: Follower) {
    this.#follower = follower;
  }

  /** Applies a write to the follower and to the model. */
  apply(asked: Write, id: RequestId = noSession): void {
    const write = withoutFeatures(asked, this.#follower.avoided);
    const index = this.#follower.applies(write, id);
    if (id.session !== null) {
      if (id.seq <= (this.sessions.get(id.session) ?? 0)) return;
      this.sessions.set(id.session, id.seq);
    }
    this.#write(write, index);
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
      this.#changedAt = index;
    }
  }

  compareList(prefix: string): void {
    if (this.#follower.avoided.has('list')) return;
    const request = `list ${JSON.stringify(prefix)}`;
    const { pairs, index } = this.#follower.lists(prefix);
    const keys = this.#keys(prefix);
    this.#comparePairs(request, pairs, keys);
    if (!this.#hasIndexes) return;
    const changes = [...this.changes].filter(([key]) => key.startsWith(prefix)).map(([, at]) => at);
    const expected = changes.length === 0 ? this.#changedAt : Math.max(...changes);
    // As in Consul, a deleted tree may leave only one tombstone, at its own prefix. A longer prefix without keys then has
    // the index of the whole store.
    const isInDeletedTree = [...this.#trees].some((tree) => prefix !== tree && prefix.startsWith(tree));
    const max = keys.length === 0 && isInDeletedTree ? this.#changedAt : expected;
    const source = changes.length === 0 ? 'store' : 'prefix';
    check(index >= expected && index <= max, 'wrong-index', { request, found: index, expected, source });
    const before = this.#listed.get(prefix) ?? 0;
    check(index >= before, 'index-decreased', { request, before, after: index });
    this.#listed.set(prefix, index);
  }

  compareKey(key: string): void {
    const request = `get ${formatText(key)}`;
    const pair = this.pairs.get(key);
    const { pairs, index } = this.#follower.gets(key);
    this.#comparePairs(request, pairs, [key]);
    if (!this.#hasIndexes) return;
    const expected = pair?.modifyIndex ?? this.#changedAt;
    check(index === expected, 'wrong-index', { request, found: index, expected, source: pair ? 'pair' : 'store' });
  }

  get #hasIndexes(): boolean {
    return !this.#follower.avoided.has('flags');
  }

  #comparePairs(request: string, pairs: readonly Pair[], keys: readonly string[]): void {
    const own = keys.flatMap((key) => this.pairs.get(key) ?? []);
    const compared = this.#hasIndexes ? fieldsOf : ({ key, value }: Pair) => [key, value];
    if (!findDifference(pairs.map(compared), own.map(compared), 'pairs')) return;
    const hasSessions = this.sessions.size > 0;
    const [found, expected] = [formatPairs(pairs, this.#hasIndexes), formatPairs(own, this.#hasIndexes)];
    throw failure('wrong-pairs', { request, found, expected, hasSessions });
  }

  #keys(prefix: string): string[] {
    return [...this.pairs.keys()].filter((key) => key.startsWith(prefix)).sort();
  }
}

/** Returns the fields that the task defines. A solution may add others. */
const fieldsOf = (pair: Pair): unknown[] => [pair.key, pair.value, pair.flags, pair.createIndex, pair.modifyIndex];

/** Returns, for example, `["a"="v1" (flags 0, createIndex 1, modifyIndex 1)]`. Shows only the ends of a long list. */
export function formatPairs(pairs: readonly Pair[], withIndexes = true): string {
  const texts = pairs.map(
    ({ key, value, flags, createIndex, modifyIndex }) =>
      `${formatText(key)}=${formatText(value)}${withIndexes ? ` (flags ${flags}, createIndex ${createIndex}, modifyIndex ${modifyIndex})` : ''}`,
  );
  return texts.length > 20 ? `[${texts[0]}, …, ${texts.at(-1)}] (length ${texts.length})` : `[${texts.join(', ')}]`;
}

const formatText = (text: string): string =>
  text.length > 300 ? `${JSON.stringify(text.slice(0, 20))}… (${text.length})` : JSON.stringify(text);
