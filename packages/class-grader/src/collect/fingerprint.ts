/** Identifies the work in a hand-in, so that an override does not outlast it. Another download of the same files gives the same value. */
import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { stageOfName } from '@weekend/workshop/files/stage-of-name';
import type { Contents } from '@weekend/workshop/hand-in/archives';
import { type Entry, maxFileBytes } from '@weekend/workshop/hand-in/entry';
import { isCodeName, ownFiles, withoutCopySuffix } from '@weekend/workshop/hand-in/file-names';

/** The fingerprint of each hand-in whose files cannot be listed. */
export const unlistedFingerprint = '000000';

/** Further files count only with their names and sizes, so that a huge hand-in does not delay the class. */
const maxReadFiles = 500;

/** Returns six hexadecimal digits. They depend on the code, the files named like a stage, and the archives that cannot be opened. */
export async function fingerprintHandIn({
  entries,
  unopened,
}: Pick<Contents, 'entries' | 'unopened'>): Promise<string> {
  const work = ownFiles(entries).filter(({ path }) => isCodeName(path) || stageOfName(path));
  const files = [...work, ...unopened].sort((a, b) => (a.path < b.path ? -1 : 1));
  const parts = new Set<string>();
  for (const [i, file] of files.entries()) {
    const name = withoutCopySuffix(posix.basename(file.path)).normalize();
    parts.add(`${name}\0${file.bytes}\0${i < maxReadFiles ? await hashContent(file) : ''}`);
  }
  return hashOf([...parts].sort().join('\0')).slice(0, 6);
}

/** A damaged file has no hash. Its stage reports the damage. */
const hashContent = async ({ kind, bytes, read }: Entry): Promise<string> =>
  kind === 'file' && bytes <= maxFileBytes ? await read().then(hashOf, () => '') : '';

const hashOf = (data: string | Buffer): string => createHash('sha256').update(data).digest('hex');
