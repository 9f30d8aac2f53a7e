/** Identifies the work in a hand-in, so that an override does not outlast it. Another download of the same files gives the same value. */
import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { stageOfName } from '@weekend/workshop/files/stage-of-name';
import type { Contents } from '@weekend/workshop/hand-in/archives';
import { type Entry, maxFileBytes } from '@weekend/workshop/hand-in/entry';
import { isCodeName, ownFiles, withoutCopySuffix } from '@weekend/workshop/hand-in/file-names';
import { isUntouched } from '@weekend/workshop/untouched-stub';

/** The fingerprint of each hand-in whose files cannot be listed. */
export const unlistedFingerprint = '000000';

/** Further files count only with their names and sizes, so that a huge hand-in does not delay the class. */
const maxReadFiles = 500;

/**
 * Returns six hexadecimal digits. They depend on the code, the files named like a stage, and the archives that cannot be opened.
 * A stub is no work, so it does not count.
 */
export async function fingerprintHandIn({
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
