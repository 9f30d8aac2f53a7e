/** Formats the sizes of files for messages. */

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
