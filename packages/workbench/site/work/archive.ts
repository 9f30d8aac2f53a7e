/** Converts the student's files to a zip in the layout of `exercises/`, and reads uploaded files. */
import { strToU8, unzipSync, zipSync } from 'fflate';
import { basename, dirname } from 'pathe';
import { isSourcePath, maxFileBytes } from '../../server/editor/source-path.ts';
import type { SourceFiles } from '../../server/http-types.ts';

const maxFiles = 200;

export const createZip = (files: SourceFiles): Uint8Array<ArrayBuffer> =>
  new Uint8Array(zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)]))));

export type UploadError = 'not-source' | 'too-large' | 'not-text' | 'damaged';

/**
 * Returns the source files of an upload, or why it is refused. `stageFiles` are the paths of all stubs. A single helper file goes
 * to `folder`, or replaces the module of its name among `storedPaths` below this folder.
 */
export function readUpload(
  name: string,
  bytes: Uint8Array,
  stageFiles: readonly string[],
  folder: string,
  storedPaths: readonly string[],
): SourceFiles | UploadError {
  // Browsers and file managers rename a second copy: `election (1).ts`, `election copy.ts`, `election.ts.txt`.
  const original = name.replace(/( ?\(\d+\)|( -)? (copy|コピー)( \d+)?|のコピー)*(\.m?[jt]s)(\.txt)?$/i, '$5');
  const inFolder = [...stageFiles, ...storedPaths].filter((path) => path.startsWith(`${folder}/`));
  const known = [...inFolder.sort((a, b) => a.length - b.length), ...stageFiles];
  const single = known.find((file) => basename(file) === original) ?? `${folder}/${original}`;
  let count = 0;
  let isTooLarge = false;
  const accepts = (path: string, size: number): boolean => {
    if (!targetOf(path, stageFiles)) return false;
    isTooLarge ||= size > maxFileBytes || ++count > maxFiles;
    return !isTooLarge;
  };
  let entries: Record<string, Uint8Array>;
  try {
    entries = /\.zip$/i.test(name)
      ? unzipSync(bytes, { filter: (entry) => accepts(entry.name, entry.originalSize) })
      : { ...(accepts(single, bytes.length) && { [single]: bytes }) };
  } catch {
    return 'damaged';
  }
  if (isTooLarge) return 'too-large';
  if (count === 0) return 'not-source';
  try {
    const files = Object.entries(entries).map(([path, content]) => [targetOf(path, stageFiles), decode(content)]);
    return Object.fromEntries(files);
  } catch {
    return 'not-text';
  }
}

const decode = (bytes: Uint8Array): string =>
  new TextDecoder('utf-8', { fatal: true }).decode(bytes).replaceAll(/\r\n?/g, '\n');

function targetOf(path: string, stageFiles: readonly string[]): string | undefined {
  for (const folder of stageFiles.map(dirname)) {
    const [above = '', inside = ''] = `/${path.replaceAll('\\', '/')}`.split(`/${basename(folder)}/`);
    // A zip of a whole starter has folders of the same names in other places.
    if (isSourcePath(inside) && !/\/(solutions$|node_modules|\.\w)/.test(above)) return `${folder}/${inside}`;
  }
  return undefined;
}
