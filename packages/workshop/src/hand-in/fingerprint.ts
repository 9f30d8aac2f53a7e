/** Identifies the work in a submission, so that an override does not outlast it. Another download of the same files gives the same value. */
import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { stageOfName } from '../files/stage-of-name.ts';
import { isUntouched } from '../untouched-stub.ts';
import type { Contents } from './archives.ts';
import { type Entry, maxFileBytes } from './entry.ts';
import { isCodeName, ownFiles, withoutCopySuffix } from './file-names.ts';

/** The fingerprint of each submission whose files cannot be listed. */
export const unlistedFingerprint = '000000';

/** Further files count only with their names and sizes, so that a huge submission does not delay the class. */
const maxReadFiles = 500;

/**
 * Returns six hexadecimal digits. They depend on the code, the files named like a stage, and the archives that cannot be opened.
 * A stub is no work, so it does not count.
 */
export async function fingerprintSubmission({
  entries,
  unopened,
}: Pick<Contents, 'entries' | 'unopened'>): Promise<string> {
  const work = ownFiles(entries).filter(({ path }) => isCodeName(path) || stageOfName(path));
  const files = [...work, ...unopened].sort((a, b) => (a.path < b.path ? -1 : 1));
  const parts = new Set<string>();
  for (const [i, file] of files.entries()) {
    // A damaged file has no hash. Its stage reports the damage.
    const hash = i < maxReadFiles ? await hashWork(file).catch(() => '') : '';
    const name = withoutCopySuffix(posix.basename(file.path)).normalize();
    if (hash !== undefined) parts.add(`${name}\0${file.bytes}\0${hash}`);
  }
  return hashOf([...parts].sort().join('\0')).slice(0, 6);
}

/** Returns `undefined` for a stub, and an empty text for a file that is not read. */
async function hashWork({ path, kind, bytes, read }: Entry): Promise<string | undefined> {
  if (kind !== 'file' || bytes > maxFileBytes) return '';
  const data = await read();
  const stage = stageOfName(path);
  return stage && isUntouched(stage, data.toString()) ? undefined : hashOf(data);
}

const hashOf = (data: string | Buffer): string => createHash('sha256').update(data).digest('hex');
