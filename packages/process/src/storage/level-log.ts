/**
 * Reads a file of LevelDB's log format: its write-ahead logs and its manifest (leveldb/doc/log_format.md).
 *
 * A crash can cut off the records that were not synced, or leave disk sectors of them empty. These are reported as gaps, and the
 * caller decides whether they can contain synced data. Every other wrong checksum is reported as damage.
 */
import { initial, masked, update } from './crc32c.ts';
import { DamagedFile } from './damage.ts';

/** A record that does not fit into the rest of a block continues in the next one. */
const blockSize = 32_768;
/** A record starts with a checksum (4 bytes), a length (2) and a type (1). */
const headerSize = 7;
/** The number of bytes that a disk writes at once. */
const sectorSize = 512;

const types = { full: 1, first: 2, middle: 3, last: 4 };

/** Complete records that follow each other. */
export interface LogSection {
  records: Buffer[];
  /** The position of the incomplete record after them, if any. */
  gapAt: number | undefined;
}

export const recordsFollow = 'wrong checksum, and complete records follow';

/** Reads the records of a log file, divided at its gaps. Throws a `DamagedFile` if a checksum is wrong. */
export function readLevelLog(file: Buffer): LogSection[] {
  const sections: LogSection[] = [];
  let records: Buffer[] = [];
  /** The fragments of the current record, which is not complete yet, and its position. */
  let fragments: Buffer[] = [];
  let begin: number | undefined;
  for (let at = nextHeader(0); at < file.length;) {
    const fragment = fragmentAt(file, at);
    if (!fragment) {
      sections.push({ records, gapAt: begin ?? at });
      [records, fragments, begin] = [[], [], undefined];
      at = skipGap(file, at);
      continue;
    }
    const { type, data, end } = fragment;
    const starts = type === types.full || type === types.first;
    if (starts === (begin !== undefined)) throw new DamagedFile(at, 'a part of a record is missing');
    begin ??= at;
    fragments.push(data);
    if (type === types.full || type === types.last) {
      records.push(fragments.length === 1 ? data : Buffer.concat(fragments));
      fragments = [];
      begin = undefined;
    }
    at = nextHeader(end);
  }
  return records.length > 0 || begin !== undefined ? [...sections, { records, gapAt: begin }] : sections;
}

/** Fewer than 7 bytes at the end of a block stay empty. */
function nextHeader(position: number): number {
  const remainingBytes = blockSize - (position % blockSize);
  return remainingBytes < headerSize ? position + remainingBytes : position;
}

/** Returns the fragment at this position, or undefined if its checksum is wrong. */
function fragmentAt(file: Buffer, at: number): { type: number; data: Buffer; end: number } | undefined {
  if (at + headerSize > file.length) return undefined;
  const type = file[at + 6] as number;
  const end = at + headerSize + file.readUInt16LE(at + 4);
  const fits = end <= file.length && end <= (Math.floor(at / blockSize) + 1) * blockSize;
  if (type < types.full || type > types.last || !fits) return undefined;
  // The checksum covers the type and the data.
  if (masked(update(initial, file, at + 6, end)) !== file.readUInt32LE(at)) return undefined;
  return { type, data: file.subarray(at + headerSize, end), end };
}

/** Returns the position of the next valid record, or the end of the file. Throws if a crash cannot have left this gap. */
function skipGap(file: Buffer, at: number): number {
  const next = findNextRecord(file, at);
  if (next === undefined) refuseUnlessTorn(file, at);
  else if (!hasEmptySector(file.subarray(0, next - (next % sectorSize)), at)) throw new DamagedFile(at, recordsFollow);
  return next ?? file.length;
}

function refuseUnlessTorn(file: Buffer, at: number): void {
  if (at + headerSize > file.length) return;
  const end = at + headerSize + file.readUInt16LE(at + 4);
  if (end <= file.length) {
    if (!hasEmptySector(file, at)) throw new DamagedFile(at, 'wrong checksum');
  } else if (hasWrongLength(file, at)) throw new DamagedFile(at, 'wrong length');
}

/**
 * Returns the position of the next valid record. It can begin at any later byte, because the length of the
 * damaged record may be wrong.
 */
function findNextRecord(file: Buffer, damagedAt: number): number | undefined {
  for (let at = damagedAt + 1; at + headerSize <= file.length; at++) {
    const type = file[at + 6];
    if ((type === types.full || type === types.first) && fragmentAt(file, at)) return at;
  }
  return undefined;
}

/** Returns the data of the torn record at `at` if the file continues after it, so that it was not the last write. */
export function readOvertakenRecord(file: Buffer, at: number): Buffer | undefined {
  if (file[at + 6] !== types.full) return undefined;
  const end = at + headerSize + file.readUInt16LE(at + 4);
  const hasLength = !hasEmptySector(file.subarray(0, at + headerSize), at);
  return hasLength && end < file.length ? file.subarray(at + headerSize, end) : undefined;
}

function hasEmptySector(file: Buffer, from: number): boolean {
  for (let start = from; start < file.length;) {
    const end = Math.min((Math.floor(start / sectorSize) + 1) * sectorSize, file.length);
    if (file.subarray(start, end).every((byte) => byte === 0)) return true;
    start = end;
  }
  return false;
}

/**
 * Returns whether the last record is complete and only its length is damaged. Such a record seems to be cut off, but its
 * checksum is right for fewer bytes.
 */
function hasWrongLength(file: Buffer, at: number): boolean {
  const expected = file.readUInt32LE(at);
  const blockEnd = (Math.floor(at / blockSize) + 1) * blockSize;
  let register = update(initial, file, at + 6, at + headerSize);
  for (let end = at + headerSize; end <= Math.min(file.length, blockEnd); end++) {
    if (masked(register) === expected) return true;
    register = update(register, file, end, end + 1);
  }
  return false;
}
