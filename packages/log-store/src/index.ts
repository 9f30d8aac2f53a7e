/** Stage 06: the types of the log store, and checksums. */
export { checksum } from './checksum.ts';
export { type ChunkedField, type ChunkedLog, type ChunkStore, chunkedLogStore } from './chunked.ts';
export { type CompactedLog, compactingLogStore } from './compacting.ts';
export { crc32 } from './crc32.ts';
export type { LogStore, OpenedLog, Saved } from './log-store.ts';
export type { Operation, OrderedStore, Range, WriteOptions } from './ordered-store.ts';
export type { ClearableStore } from './store-parts.ts';
