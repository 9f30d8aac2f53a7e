/** Tracks the size of a real node's store with each write, because measuring all keys would take too long. */
import type { Write } from '../kv/client-messages.ts';
import { sizeOfPairs } from '../kv/reply-size.ts';
import * as sorted from '../kv/sorted-list.ts';
import { sizeOfAnswer } from '../locks/lock-state.ts';
import type { State } from '../state.ts';

/** Adding a key moves the sorted list, so a restart with twice as many keys takes nearly four times as long. */
export const maxKeys = 250_000;

/** A snapshot is JSON, which needs up to six bytes for each byte of the store. */
export const maxSnapshotRatio = 6;

/** Calls `apply`, and records how the write has changed the size of the store. */
export function trackWrite(state: State, write: Write, apply: () => void): void {
  const { usage } = state;
  const before = usage ? sizeOfTarget(state, write) : 0;
  apply();
  if (!usage) return;
  usage.size += sizeOfTarget(state, write) - before;
  usage.peakSize = Math.max(usage.peakSize, usage.size);
}

const sizeOfTarget = (state: State, write: Write): number =>
  write.kind === 'delete-tree'
    ? sizeOfPairs(sorted.findByPrefix(state.kv.machine.pairs, write.prefix))
    : sizeOfKey(state, write.key);

/** Returns the size of a stored key with its value, or 0 if the key is missing. */
export function sizeOfKey(state: State, key: string): number {
  const pair = sorted.find(state.kv.machine.pairs, key);
  return pair ? sizeOfPairs([pair]) : 0;
}

/** Returns the size that counts against the quota: the keys, the values and the sessions. */
export function usedBytes({ usage, locks }: State): number {
  if (!usage) return 0;
  if (locks && locks.sessionsChangedAt !== usage.sessions?.changedAt) {
    const size = sizeOfAnswer({ kind: 'sessions', sessions: locks.sessions, index: 0 });
    usage.sessions = { changedAt: locks.sessionsChangedAt, size };
  }
  return usage.size + (usage.sessions?.size ?? 0);
}

/** Returns the free disk space that writes require: room for a snapshot, and for the work files of LevelDB. */
export const requiredDisk = (storeSize: number): number => maxSnapshotRatio * storeSize + 32_000_000;

/** Returns how full the store is, for the status page and the metrics. */
export function describeUsage(state: State): Record<string, number> {
  if (!state.usage) return {};
  const storeBytes = usedBytes(state);
  return {
    storeBytes,
    quotaBytes: state.usage.quota,
    keys: state.kv.machine.pairs.length,
    maxKeys,
    freeDiskBytes: state.usage.freeDisk,
    requiredDiskBytes: requiredDisk(storeBytes),
  };
}
