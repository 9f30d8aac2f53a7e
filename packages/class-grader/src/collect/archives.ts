/** Opens archives, and the archives inside them. The first bytes of a file decide how it is read, not its name. */
import { t } from '@weekend/messages/t';
import {
  type Entry,
  formatSize,
  maxArchiveBytes,
  maxEntries,
  reasonOf,
  SubmissionError,
  shorten,
  tooManyFiles,
} from './entry.ts';
import { isArchiveName, isIgnoredPath } from './file-names.ts';
import { entriesOfTar } from './tar.ts';
import { entriesOfZip } from './zip.ts';

export interface Contents {
  entries: readonly Entry[];
  /** One sentence for each archive that could not be opened. */
  problems: readonly string[];
}

/** Archives are opened up to this nesting depth. */
const maxDepth = 3;

/** Replaces each archive by the files in it. Their paths begin with the archive's path. */
export async function openArchives(files: readonly Entry[]): Promise<Contents> {
  const entries: Entry[] = [];
  const problems: string[] = [];
  let bytes = 0;
  const queue = files.map((entry) => ({ entry, depth: 0 }));
  for (let next = queue.shift(); next; next = queue.shift()) {
    const { entry, depth } = next;
    // Files in ignored folders stay in the list, because a stage's file can import them.
    if (entry.kind !== 'file' || !isArchiveName(entry.path) || isIgnoredPath(entry.path)) {
      entries.push(entry);
      if (entries.length > maxEntries) throw tooManyFiles();
      continue;
    }
    bytes += entry.bytes;
    try {
      const innerEntries = await openArchive(entry, depth, bytes);
      queue.push(...innerEntries.map((each) => ({ entry: each, depth: depth + 1 })));
    } catch (error) {
      problems.push(t('hand-in-archive', { file: shorten(entry.path), why: reasonOf(error) }));
    }
  }
  return { entries, problems };
}

/** Lists an archive. `bytes`: the size of all archives so far. */
async function openArchive({ path, read, upload }: Entry, depth: number, bytes: number): Promise<Entry[]> {
  if (bytes > maxArchiveBytes) throw new SubmissionError(t('hand-in-large-archive', sizes(bytes)));
  if (depth === maxDepth) throw new SubmissionError(t('hand-in-deep', { most: maxDepth }));
  const innerEntries = await entriesOfArchive(await read());
  return innerEntries.map((entry) => ({ ...entry, upload, path: `${path}/${entry.path}` }));
}

const sizes = (bytes: number) => ({ size: formatSize(bytes), most: formatSize(maxArchiveBytes) });

/** The first bytes of formats that this program cannot open. */
const unsupported = [
  { name: '7z', magic: '377abcaf271c' },
  { name: 'RAR', magic: '52617221' },
  { name: 'xz', magic: 'fd377a585a00' },
  { name: 'bzip2', magic: '425a68' },
];

export async function entriesOfArchive(data: Buffer): Promise<Entry[]> {
  const start = data.subarray(0, 6).toString('hex');
  const format = unsupported.find(({ magic: signature }) => start.startsWith(signature));
  if (format) throw new SubmissionError(t('hand-in-format', { format: format.name }));
  return start.startsWith('504b') ? await entriesOfZip(data) : await entriesOfTar(data);
}
