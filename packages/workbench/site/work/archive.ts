/** Converts the learner's files to a zip in the layout of `exercises/`, and reads uploaded files. */
import { strToU8, unzipSync, zipSync } from 'fflate';
import { basename, dirname } from 'pathe';
import type { SourceFiles } from '../../server/http-types.ts';

const maxFileBytes = 2 ** 20;
const maxFiles = 200;

export const createZip = (files: SourceFiles): Uint8Array<ArrayBuffer> =>
  new Uint8Array(zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)]))));

/** Returns whether a path inside the folder of a stage names a source file. Tests and hidden files do not count. */
export const isSourcePath = (path: string): boolean =>
  /^([\p{L}\w-]+\/)*[\p{L}\w][\p{L}\w .-]*\.m?[jt]s$/u.test(path) && !/\.test\.|node_modules/.test(path);

/**
 * Returns the source files of an upload, or undefined if it has none or is invalid. `stageFiles` are the paths of all stubs. A
 * single helper file goes to `folder`.
 */
export function readUpload(
  name: string,
  bytes: Uint8Array,
  stageFiles: readonly string[],
  folder: string,
): SourceFiles | undefined {
  const single = stageFiles.find((file) => basename(file) === name) ?? `${folder}/${name}`;
  const files: Record<string, string> = {};
  let count = 0;
  const accepts = (path: string, size: number): boolean => {
    if (!targetOf(path, stageFiles)) return false;
    if (size > maxFileBytes || ++count > maxFiles) throw new RangeError(path);
    return true;
  };
  try {
    const entries = /\.zip$/i.test(name)
      ? unzipSync(bytes, { filter: (entry) => accepts(entry.name, entry.originalSize) })
      : { ...(accepts(single, bytes.length) && { [single]: bytes }) };
    for (const [path, content] of Object.entries(entries))
      files[targetOf(path, stageFiles) as string] = new TextDecoder('utf-8', { fatal: true })
        .decode(content)
        .replaceAll(/\r\n?/g, '\n');
  } catch {
    return undefined;
  }
  return count > 0 ? files : undefined;
}

function targetOf(path: string, stageFiles: readonly string[]): string | undefined {
  for (const folder of stageFiles.map(dirname)) {
    const [above = '', inside = ''] = `/${path.replaceAll('\\', '/')}`.split(`/${basename(folder)}/`);
    // A zip of a whole starter has folders of the same names in other places.
    if (isSourcePath(inside) && !/\/(solutions$|node_modules|\.\w)/.test(above)) return `${folder}/${inside}`;
  }
  return undefined;
}
