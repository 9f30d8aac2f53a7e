/**
 * Checks every checksum in a LevelDB folder before LevelDB opens it. LevelDB skips what it cannot read and reports it only
 * in its own `LOG`, so a node would continue with less than it has acknowledged.
 *
 * Two kinds of loss cannot be seen here: a log without its end (see sync-mark.ts), and an old copy (see disk-history.ts).
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DamagedFile } from './damage.ts';
import { beginsWithPut, readLevelBatch } from './level-batch.ts';
import { readLevelLog, readOvertakenRecord, recordsFollow } from './level-log.ts';
import { type LevelManifest, readLevelManifest } from './level-manifest.ts';
import { checkLevelTable } from './level-table.ts';

/** Throws a `DamagedFile` that names the file and the byte. No process may write to the folder during the check. */
export function checkLevelFiles(folder: string): void {
  const names = readdirSync(folder);
  const data = names.find((name) => /^\d+\.(log|ldb|sst)$/.test(name));
  if (!names.includes('CURRENT')) {
    // A crash during the first start can leave a manifest, but no data.
    if (data) throw new DamagedFile(0, `the file is missing, but ${data} exists`, 'CURRENT');
    return;
  }
  const manifest = readManifest(folder, names);
  checkTables(folder, names, manifest);
  checkLogs(folder, names, manifest);
}

function readManifest(folder: string, names: readonly string[]): LevelManifest {
  const name = /^(MANIFEST-\d+)\n$/.exec(readFileSync(join(folder, 'CURRENT'), 'latin1'))?.[1];
  if (!name || !names.includes(name)) throw new DamagedFile(0, 'it does not name an existing manifest', 'CURRENT');
  return check(folder, name, (file) => {
    // LevelDB syncs each record of the manifest, so only the last one can be torn.
    const [first, second] = readLevelLog(file);
    if (second) throw new DamagedFile(first?.gapAt ?? 0, recordsFollow);
    return readLevelManifest(first?.records ?? []);
  });
}

function checkTables(folder: string, names: readonly string[], { tables }: LevelManifest): void {
  for (const [table, size] of tables) {
    const name = names.find((each) => /\.(ldb|sst)$/.test(each) && Number.parseInt(each, 10) === table);
    if (!name) throw new DamagedFile(0, 'the file is missing', fileName(table, 'ldb'));
    check(folder, name, (file) => {
      if (file.length !== size)
        throw new DamagedFile(Math.min(file.length, size), `the file has ${file.length} bytes instead of ${size}`);
      checkLevelTable(file);
    });
  }
}

function checkLogs(folder: string, names: readonly string[], { oldestLog, previousLog }: LevelManifest): void {
  const logs = names
    .filter((name) => /^\d+\.log$/.test(name))
    .map((name) => ({ name, number: Number.parseInt(name, 10) }))
    .filter(({ number }) => number >= oldestLog || number === previousLog)
    .sort((a, b) => a.number - b.number);
  if (oldestLog > 0 && !logs.some(({ number }) => number === oldestLog))
    throw new DamagedFile(0, 'the file is missing', fileName(oldestLog, 'log'));
  const progress: LogProgress = {};
  for (const { name } of logs) check(folder, name, (file) => checkBatches(name, file, progress));
}

interface LogProgress {
  /** The last batch number that was read. */
  number?: number | undefined;
  /** The first gap after that batch. */
  gap?: DamagedFile | undefined;
}

/**
 * Throws if a synced batch is missing. A gap is harmless if it contained only the unsynced deletions of an earlier release: then no
 * synced batch follows, or the next one has the next number.
 */
function checkBatches(name: string, file: Buffer, progress: LogProgress): void {
  for (const { records, gapAt } of readLevelLog(file)) {
    const batches = records.map(readLevelBatch);
    // A sync has finished if a record follows it. It cannot have left a gap in its own file.
    if (progress.gap?.file === name && batches.slice(0, -1).some(({ isSynced }) => isSynced)) throw progress.gap;
    for (const { number } of batches.filter(({ isSynced }) => isSynced)) checkNumber(number, progress);
    if (gapAt === undefined) continue;
    const overtaken = readOvertakenRecord(file, gapAt);
    if (overtaken && beginsWithPut(overtaken)) throw new DamagedFile(gapAt, 'a synced record is incomplete');
    progress.gap ??= new DamagedFile(gapAt, recordsFollow, name);
  }
}

function checkNumber(number: number | undefined, progress: LogProgress): void {
  const { gap, number: before } = progress;
  const missing = number === undefined || before === undefined ? undefined : number - before - 1;
  if (gap && missing !== 0) throw gap;
  if (missing) throw new DamagedFile(0, `the writes between number ${before} and ${number} are missing`);
  progress.number = number ?? before;
  progress.gap = undefined;
}

const fileName = (number: number, extension: string): string => `${String(number).padStart(6, '0')}.${extension}`;

function check<T>(folder: string, name: string, read: (file: Buffer) => T): T {
  try {
    return read(readFileSync(join(folder, name)));
  } catch (error) {
    if (error instanceof DamagedFile) throw new DamagedFile(error.byte, error.message, error.file || name);
    // All checksums are right, so this is a version of the format that we do not know.
    if (error instanceof RangeError) throw new DamagedFile(0, `unknown format (${error.message})`, name);
    throw error;
  }
}
