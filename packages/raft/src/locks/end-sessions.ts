/** Ends sessions and lock delays. */
import type { Millis } from '@weekend/protocol';
import type { Write } from '../kv/client-messages.ts';
import * as sorted from '../kv/sorted-list.ts';
import { trackSessions } from '../quota/usage.ts';
import type { State } from '../state.ts';
import type { Index } from '../term-and-index.ts';
import { KeyDraft } from './key-draft.ts';
import type { LockSession } from './lock-messages.ts';
import type { Locks } from './lock-state.ts';

/** A lock entry that is being applied. */
export interface LockEntry {
  state: State;
  locks: Locks;
  index: Index;
  /** Passes a write to the key-value stage. */
  write(write: Write): void;
}

/** The maximum number of entries in `State.releasedKeys`. */
const maxReleases = 1_000;

/** Returns whether a session or a lock delay is over at `time`. Searches the lists only when one can be over. */
export function hasDeadlinePassed(state: State, { sessions, delays }: Locks, time: Millis): boolean {
  if (time < (state.lockDeadline ?? 0)) return false;
  state.lockDeadline = Number.MAX_SAFE_INTEGER;
  for (const { expiresAt } of sessions) noteDeadline(state, expiresAt);
  for (const { until } of delays) noteDeadline(state, until);
  return time >= state.lockDeadline;
}

export function noteDeadline(state: State, deadline: Millis | null): void {
  if (deadline !== null) state.lockDeadline = Math.min(state.lockDeadline ?? 0, deadline);
}

/** Ends the sessions and lock delays that are over at the time of this entry. */
export function endExpired(entry: LockEntry): void {
  const { state, locks } = entry;
  if (!hasDeadlinePassed(state, locks, locks.time)) return;
  const isOver = ({ expiresAt }: LockSession) => expiresAt !== null && expiresAt <= locks.time;
  locks.delays = locks.delays.filter(({ until }) => until > locks.time);
  releaseLocks(entry, locks.sessions.filter(isOver));
  locks.sessions = locks.sessions.filter((session) => !isOver(session));
}

/** Records the end of these sessions: releases or deletes the keys that they have locked, and starts their lock delays. */
export function releaseLocks({ state, locks, index, write }: LockEntry, sessions: readonly LockSession[]): void {
  if (sessions.length === 0) return;
  locks.sessionsChangedAt = index;
  trackSessions(state, [], sessions);
  const byId = new Map<string | null, LockSession>(sessions.map((session) => [session.key, session]));
  const draft = new KeyDraft(state.kv.machine.pairs, locks, index);
  const keys: string[] = [];
  const delays: Locks['delays'] = [];
  for (const { key, session: holder } of locks.locks) {
    const session = byId.get(holder);
    const pair = session && draft.find(key);
    if (!session || pair?.lock.session !== holder) continue;
    keys.push(key);
    if (session.behavior === 'delete') draft.delete(key);
    else draft.set(key, { lock: { ...pair.lock, session: null } });
    if (session.lockDelay > 0) delays.push({ key, until: locks.time + session.lockDelay });
  }
  sorted.putAll(locks.delays, delays);
  for (const { until } of delays) noteDeadline(state, until);
  for (const each of draft.commit()) write(each);
  if (keys.length > 0) noteReleased(state, index, keys);
}

function noteReleased(state: State, index: Index, keys: string[]): void {
  state.releasedKeys ??= { since: 0, entries: [] };
  const { entries } = state.releasedKeys;
  entries.push({ index, keys });
  if (entries.length > maxReleases) state.releasedKeys.since = entries.shift()?.index ?? 0;
}
