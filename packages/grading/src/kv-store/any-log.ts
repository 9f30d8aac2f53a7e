/**
 * Compares random logs with a small model of the state machine. This finds mistakes that need an unusual order of
 * entries, such as a repeated write after a refused one.
 */
import type { Index, Pair, RequestId, Write } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import type { RandomScenario } from '../scenario.ts';
import type { RandomOptions } from '../suite.ts';
import { check } from './check.ts';
import { formatRequest, noSession, put, remove, removeTree } from './client-requests.ts';
import type { Follower, FollowerResult } from './follower.ts';
import { similarNames } from './similar-names.ts';

interface LogOptions {
  /** Whether half of the writes repeat earlier ones of the same session. */
  sessions?: boolean;
  /** Whether some writes delete all keys with a prefix, and lists of keys are compared too. */
  trees?: boolean;
  /** Whether the node sometimes sleeps between two entries. */
  sleeps?: boolean;
}

/** Creates one log for every ten seeds. */
export const anyLog = ({ seed, seeds }: RandomOptions, options: LogOptions = {}): RandomScenario<Follower>[] =>
  Array.from({ length: Math.ceil(seeds / 10) }, (_, i) => ({
    seed: seed + i,
    events: 40,
    act: (follower, events) => applyLog(follower, events, seed + i, { ...options, ...namesOf(seed + i, options) }),
  }));

interface Names {
  /** Neither key is a prefix of the other, so a write that deletes all keys with a prefix deletes at most one key. */
  keys: readonly string[];
  sessionNames: readonly string[];
}

/** Returns plain names for the first seed, and similar ones for the others: of sessions if the log has any, or of keys. */
function namesOf(seed: number, { sessions = false }: LogOptions): Names {
  const similar = seed <= 1 ? undefined : similarNames[(seed - 2) % similarNames.length];
  return {
    keys: (!sessions && similar) || ['x', 'y'],
    sessionNames: (sessions && similar) || ['s1', 's2'],
  };
}

function applyLog(
  follower: Follower,
  events: readonly number[],
  seed: number,
  { sessions = false, trees = false, sleeps = false, keys, sessionNames }: LogOptions & Names,
): void {
  const model = new StoreModel({ sessions, trees, keys, sessionNames });
  const earlier: Entry[] = [];
  for (const event of events) {
    const random = new Random(seed, `any log, entry ${event}`);
    const isCopy = sessions && earlier.length > 0 && random.happens(0.5);
    const entry = isCopy ? random.pick(earlier) : model.next(random, `v${event}`);
    earlier.push(entry);
    if (sleeps && random.happens(0.3)) follower.node.sleeps();
    model.apply(entry, follower.applies(entry.write, entry.id));
    model.compareKey(follower, random.pick(keys));
    if (trees) model.compareTree(follower, random.pick(keys));
  }
}

interface Entry {
  id: RequestId;
  write: Write;
}

class StoreModel {
  readonly #pairs = new Map<string, Pair>();
  readonly #sessions = new Map<string, number>();
  readonly #options: LogOptions & Names;
  /** For each prefix, the index of the last change to a key that starts with it. */
  readonly #trees = new Map<string, Index>();
  #changedAt: Index = 0;

  constructor(options: LogOptions & Names) {
    this.#options = options;
  }

  /**
   * Returns a random entry. Leaves out cases that the task does not define: equal values, and sessions that start with a
   * number above 1.
   */
  next(random: Random, value: string): Entry {
    const { sessions, trees, keys, sessionNames } = this.#options;
    const key = random.pick(keys);
    const { modifyIndex = 0 } = this.#pairs.get(key) ?? {};
    const session = random.pick(sessionNames);
    const id = sessions ? { session, seq: (this.#sessions.get(session) ?? 0) + 1 } : noSession;
    // Only logs without sessions delete missing keys. So a stage that handles this case wrongly fails only one
    // milestone.
    const isDeletion = random.happens(0.2) && (modifyIndex > 0 || !sessions);
    if (isDeletion) return { id, write: trees && random.happens(0.5) ? removeTree(key) : remove(key) };
    // Half of the `cas` writes are refused.
    const cas = random.happens(0.5) ? modifyIndex : modifyIndex + 1;
    return { id, write: put(key, value, { ...(random.happens(0.4) && { cas }), flags: random.below(3) }) };
  }

  apply({ id, write }: Entry, index: Index): void {
    const { session, seq } = id;
    if (session !== null) {
      if (seq !== (this.#sessions.get(session) ?? 0) + 1) return;
      this.#sessions.set(session, seq);
    }
    const key = write.kind === 'delete-tree' ? write.prefix : write.key;
    const before = this.#pairs.get(key);
    if (write.kind === 'put') {
      const { value, flags, cas } = write;
      if (cas !== undefined && cas !== (before?.modifyIndex ?? 0)) return;
      this.#pairs.set(key, { key, value, flags, createIndex: before?.createIndex ?? index, modifyIndex: index });
    } else if (!this.#pairs.delete(key)) return;
    this.#changedAt = index;
    this.#trees.set(key, index);
  }

  compareKey(follower: Follower, key: string): void {
    const pair = this.#pairs.get(key);
    const index = pair?.modifyIndex ?? this.#changedAt;
    const request = formatRequest({ kind: 'get', key, mode: 'stale' });
    checkRead(request, follower.gets(key), pair, index, pair ? 'pair' : 'store');
  }

  /** Compares a list of keys, unless there was never a key under this prefix. */
  compareTree(follower: Follower, prefix: string): void {
    const index = this.#trees.get(prefix);
    if (index === undefined) return;
    const request = formatRequest({ kind: 'list', prefix, mode: 'stale' });
    const found = follower.lists(prefix);
    checkRead(request, found, this.#pairs.get(prefix), index, 'prefix');
  }
}

function checkRead(
  request: string,
  { pairs, index: found }: FollowerResult,
  pair: Pair | undefined,
  index: Index,
  source: 'pair' | 'store' | 'prefix',
): void {
  const [shown, expected] = [describe(pairs[0]), describe(pair)];
  check(shown === expected, 'wrong-pairs', { request, found: shown, expected });
  check(found === index, 'wrong-index', { request, found, expected: index, source });
}

const describe = (pair: Pair | undefined): string | null =>
  pair
    ? `${pair.key}=${pair.value} (flags ${pair.flags}, createIndex ${pair.createIndex}, modifyIndex ${pair.modifyIndex})`
    : null;
