/** Says how full the leader's store is. */
import { t } from '@weekend/messages/t';
import { wrapText } from '@weekend/system/terminal/text';
import type { NodeStatus } from './cluster-status.ts';

/** Returns no lines while the store uses less than 1 % of each limit, and the heap and the disk have room. `requestedMb`: the value of `--quota`. */
export function describeUsage(view: NodeStatus, requestedMb = 0): string[] {
  const { storeBytes = 0, quotaBytes = 1, keys = 0, maxKeys = 1, freeDiskBytes = 0, requiredDiskBytes = 0 } = view;
  const percent = Math.floor(100 * Math.max(storeBytes / quotaBytes, keys / maxKeys));
  const usage = { percent, size: megabytes(storeBytes), quota: megabytes(quotaBytes), keys, maxKeys };
  const disk = { free: megabytes(freeDiskBytes), required: megabytes(requiredDiskBytes) };
  const notes: string[] = [];
  if (percent >= 1) notes.push(t('store-usage', usage));
  if (view.requiredHeapMb) notes.push(t('store-quota-lowered', { quota: usage.quota, mb: view.requiredHeapMb }));
  else if (view.quotaBytes && view.quotaBytes < 1e6 * requestedMb) notes.push(t('store-quota-of-container', usage));
  if (freeDiskBytes < 2 * requiredDiskBytes) notes.push(t('store-disk-low', disk));
  return notes.flatMap((note) => ['', ...wrapText(note)]);
}

const megabytes = (bytes: number): string => `${Math.round(bytes / 1e5) / 10}`;
