/** Finds out how much data this node has room for. */
import { statfsSync } from 'node:fs';
import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';

export interface Quota {
  bytes: number;
  /** If the quota was lowered to fit the heap: the heap in MB that the requested quota needs, as far as the container holds it. */
  requiredHeapMb: number | undefined;
  nodes: number;
  freeDisk(): number;
}

/** A node also keeps its log and up to three snapshots. With zero bytes as values, each has six times the size of the store. */
const memoryRatio = 40;

const quotaFor = (memory: number): number => Math.ceil(memory / memoryRatio / 1e6);

/** How long a measurement of the disk is used, in milliseconds. */
const diskCacheTime = 20;

/** `megabytes` replaces the default quota, as far as the heap and the container can hold it. */
export function createQuota(data: string, nodes: number, megabytes: number | undefined): Quota {
  // A node cannot see whether the containers of its peers run on the same computer, so it leaves a share for each node.
  const share = totalmem() / nodes;
  const heapQuota = quotaFor(getHeapStatistics().heap_size_limit);
  const containerQuota = quotaFor(process.constrainedMemory() || Number.POSITIVE_INFINITY);
  const requested = Math.min(megabytes ?? quotaFor(share), containerQuota);
  let freeBytes = Number.MAX_SAFE_INTEGER;
  let measuredAt = Number.NEGATIVE_INFINITY;
  return {
    bytes: 1e6 * Math.min(requested, heapQuota),
    requiredHeapMb: megabytes && requested > heapQuota ? requested * memoryRatio : undefined,
    nodes,
    freeDisk() {
      if (performance.now() - measuredAt < diskCacheTime) return freeBytes;
      measuredAt = performance.now();
      try {
        const { bavail, bsize } = statfsSync(data);
        freeBytes = bavail * bsize;
      } catch (error) {
        // The folder is missing or its disk has failed. The next save reports that as a failure of the disk.
        if ((error as NodeJS.ErrnoException).syscall !== 'statfs') throw error;
      }
      return freeBytes;
    },
  };
}
