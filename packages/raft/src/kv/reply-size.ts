/** Measures and limits the size of replies. */
import type { Pair } from './client-data.ts';

/**
 * The maximum size of all keys and values in a reply, in characters. Encoding a larger reply as JSON would block a
 * leader for longer than an election timeout. A character needs up to six bytes in JSON, so a reply stays below the
 * limit of 64 MiB per message.
 */
export const maxReplySize = 8 * 1024 * 1024;

/** The approximate number of characters that a reply needs for each key or session, in addition to its texts. */
export const overhead = 100;

/** No reply can contain more keys than this. */
export const maxReplyKeys = Math.floor(maxReplySize / overhead);

export const sizeOfPair = ({ key, value }: Pick<Pair, 'key' | 'value'>): number => key.length + value.length + overhead;

export function sizeOfPairs(pairs: readonly Pair[]): number {
  let size = 0;
  for (const pair of pairs) size += sizeOfPair(pair);
  return size;
}
