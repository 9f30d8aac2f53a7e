/**
 * Compares random logs with a small model of the state machine. This finds mistakes that need an unusual order of
 * entries, such as a repeated write after a refused one.
 */
import type { RequestId, Write } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import type { RandomScenario } from '../../scenario.ts';
import type { RandomOptions } from '../../suite.ts';
import { noSession, put, remove, removeTree } from './client-requests.ts';
import type { Follower } from './follower.ts';
import { similarNames } from './similar-names.ts';
import { StoreModel } from './store-model.ts';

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

function applyLog(follower: Follower, events: readonly number[], seed: number, options: LogOptions & Names): void {
  const { sessions, trees, sleeps } = options;
  const model = new StoreModel(follower);
  const earlier: Entry[] = [];
  for (const event of events) {
    const random = new Random(seed, `any log, entry ${event}`);
    const isCopy = sessions && earlier.length > 0 && random.happens(0.5);
    const entry = isCopy ? random.pick(earlier) : nextEntry(model, options, random, `v${event}`);
    earlier.push(entry);
    if (sleeps && random.happens(0.3)) follower.node.sleeps();
    model.apply(entry.write, entry.id);
    const [key, prefix] = [random.pick(options.keys), random.pick(options.keys)];
    if (!sessions && random.happens(0.1)) follower.appliesNothing();
    model.compareKey(key);
    if (trees && model.changes.has(prefix)) model.compareList(prefix);
  }
}

interface Entry {
  id: RequestId;
  write: Write;
}

/**
 * Returns a random entry. Leaves out cases that the task does not define: equal values, and sessions that start with a
 * number above 1.
 */
function nextEntry(model: StoreModel, options: LogOptions & Names, random: Random, value: string): Entry {
  const { sessions, trees, keys, sessionNames } = options;
  const key = random.pick(keys);
  const { modifyIndex = 0 } = model.pairs.get(key) ?? {};
  const session = random.pick(sessionNames);
  const id = sessions ? { session, seq: (model.sessions.get(session) ?? 0) + 1 } : noSession;
  // Only logs without sessions delete missing keys. So a stage that handles this case wrongly fails only one
  // milestone.
  const isDeletion = random.happens(0.2) && (modifyIndex > 0 || !sessions);
  if (isDeletion) return { id, write: trees && random.happens(0.5) ? removeTree(key) : remove(key) };
  // Half of the `cas` writes are refused.
  const cas = random.happens(0.5) ? modifyIndex : modifyIndex + 1;
  return { id, write: put(key, value, { ...(random.happens(0.4) && { cas }), flags: random.below(3) }) };
}
