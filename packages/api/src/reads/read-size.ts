/** Estimates the size of a result from this node's own keys, before the read starts. */
import { type LockOperation, type Read, type State, sorted } from '@weekend/raft';
import { maxBytesInProgress } from '../limits.ts';

/** The approximate bytes of a key's other fields, and of a session. */
const overhead = 100;

/** Stops counting at `limit`. The default is the size from which a read runs alone. */
export function sizeOfRead(state: State | undefined, read: Read, limit = maxBytesInProgress): number {
  const pairs = state?.kv.machine.pairs ?? [];
  if (read.kind === 'get') return sorted.find(pairs, read.key)?.value.length ?? 0;
  let size = 0;
  for (let i = sorted.findPosition(pairs, read.prefix); size < limit; i++) {
    const pair = pairs[i];
    if (!pair?.key.startsWith(read.prefix)) break;
    size += overhead + pair.key.length + ('separator' in read ? 0 : pair.value.length);
  }
  return size;
}

export function sizeOfLockOperation(state: State | undefined, ask: LockOperation): number {
  if (ask.kind === 'session-list' && !ask.session) return overhead * (state?.locks?.sessions.length ?? 0);
  let size = 0;
  for (const { verb, key } of ask.kind === 'transaction' ? ask.operations : []) {
    if (!verb.startsWith('get') || size >= maxBytesInProgress) continue;
    const mode = 'stale';
    size += sizeOfRead(state, verb === 'get-tree' ? { kind: 'list', prefix: key, mode } : { kind: 'get', key, mode });
  }
  return size;
}
