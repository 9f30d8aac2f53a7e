/** Opens archives, and the archives inside them. The first bytes of a file decide how it is read, not its name. */
import { t } from '@weekend/messages/t';
import { formatExcess } from '@weekend/system/format-size';
import {
  type Entry,
  maxArchiveBytes,
  maxEntries,
  maxSourceFiles,
  reasonOf,
  SubmissionError,
  shorten,
  tooManyFiles,
} from './entry.ts';
import { isArchiveName, isCodeName, ownFiles } from './file-names.ts';

export interface Contents {
  entries: readonly Entry[];
  /** One sentence for each archive that could not be opened. */
  problems: readonly string[];
  /** These archives. */
  unopened: readonly Entry[];
  /** The error behind each problem. */
  errors: readonly unknown[];
}

/** Archives are opened up to this nesting depth. */
export const maxDepth = 3;

/** Replaces each archive by the files in it. Their paths begin with the archive's path. */
export async function openArchives(files: readonly Entry[]): Promise<Contents> {
  let entries: Entry[] = [];
  const problems: string[] = [];
  const errors: unknown[] = [];
  const unopened: Entry[] = [];
  let bytes = 0;
  const add = async (listed: readonly Entry[], depth: number): Promise<void> => {
    const archives = new Set(ownFiles(listed).filter(({ kind, path }) => kind === 'file' && isArchiveName(path)));
    // The workshop's files stay in the list, because a stage's file can import a file in a folder of any name.
    entries = entries.concat(listed.filter((entry) => !archives.has(entry)));
    for (const archive of archives) {
      bytes += archive.onDisk ? 0 : archive.bytes;
      try {
        if (entries.length > maxEntries) throw tooManyFiles(maxEntries);
        await add(await openArchive(archive, depth, bytes), depth + 1);
      } catch (error) {
        problems.push(t('hand-in-archive', { file: shorten(archive.path), why: reasonOf(error) }));
        errors.push(error);
        unopened.push(archive);
      }
    }
  };
  await add(files, 0);
  if (entries.filter(({ path }) => isCodeName(path)).length > maxSourceFiles) throw tooManyFiles(maxSourceFiles);
  return { entries, problems, unopened, errors };
}

/** Lists an archive. `bytes`: the size of all archives in memory so far. */
async function openArchive(archive: Entry, depth: number, bytes: number): Promise<Entry[]> {
  const { path, upload, attempt, submitted } = archive;
  if (bytes > maxArchiveBytes) throw tooLarge(bytes);
  if (depth === maxDepth) throw new SubmissionError(t('hand-in-deep', { most: maxDepth }));
  return (await entriesOfArchive(archive)).map((entry) => ({
    ...entry,
    upload,
    attempt,
    submitted,
    path: `${path}/${entry.path}`,
  }));
}

const tooLarge = (bytes: number): SubmissionError =>
  new SubmissionError(t('hand-in-large-archive', formatExcess(bytes, maxArchiveBytes)));

// Each library is loaded only when an archive needs it.
const entriesOfZip = async (source: Buffer | string): Promise<Entry[]> =>
  (await import('./zip.ts')).entriesOfZip(source);
const entriesOfTar = async (data: Buffer): Promise<Entry[]> => (await import('./tar.ts')).entriesOfTar(data);

/** The first bytes of formats that this program cannot open. */
const unsupported = [
  { name: '7z', magic: '377abcaf271c' },
  { name: 'RAR', magic: '52617221' },
  { name: 'xz', magic: 'fd377a585a00' },
  { name: 'bzip2', magic: '425a68' },
];

export async function entriesOfArchive({ bytes, onDisk, read }: Entry): Promise<Entry[]> {
  if (bytes > maxArchiveBytes) {
    // Only a zip file can be listed without reading all of it.
    if (onDisk?.toLowerCase().endsWith('.zip')) return await entriesOfZip(onDisk);
    throw tooLarge(bytes);
  }
  const data = await read();
  const start = data.subarray(0, 6).toString('hex');
  const format = unsupported.find(({ magic: signature }) => start.startsWith(signature));
  if (format) throw new SubmissionError(t('hand-in-format', { format: format.name }));
  return start.startsWith('504b') ? await entriesOfZip(data) : await entriesOfTar(data);
}
