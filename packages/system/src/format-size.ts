/** Formats the sizes of files for messages, and refuses a file that is too large. */
import { t } from '@weekend/messages/t';
import { UserError } from './errors.ts';

/** Formats 262144 as `256 kB`. */
export function formatSize(bytes: number): string {
  const units = ['B', 'kB', 'MB', 'GB', 'TB'];
  const unit = Math.min(Math.floor(Math.log2(Math.max(bytes, 1)) / 10), units.length - 1);
  const value = bytes / 2 ** (10 * unit);
  return `${value >= 10 || unit === 0 ? Math.round(value) : value.toFixed(1)} ${units[unit]}`;
}

/** Formats a size and the limit that it exceeds. Uses bytes if both would be rounded to the same text. */
export function formatExcess(bytes: number, limit: number): { size: string; most: string } {
  const format = formatSize(bytes) === formatSize(limit) ? formatBytes : formatSize;
  return { size: format(bytes), most: format(limit) };
}

const formatBytes = (bytes: number): string => `${bytes.toLocaleString('en')} B`;

export function requireSize(file: string, bytes: number, limit: number): void {
  if (bytes > limit) throw new UserError(t('input-too-large', { file, ...formatExcess(bytes, limit) }));
}

/** The part of V8's limit for the heap that new objects and the program itself need. */
const reservedHeap = 230e6;

export const usableHeap = (heapLimit: number): number => Math.max(heapLimit - reservedHeap, 10e6);

/** Refuses a file whose content could fill the heap, because Node.js would then abort. */
export function requireHeap(file: string, neededBytes: number, heapLimit: number): void {
  if (neededBytes > usableHeap(heapLimit))
    throw new UserError(t('input-needs-memory', { file, mb: Math.ceil((neededBytes + reservedHeap) / 1e6) }));
}
