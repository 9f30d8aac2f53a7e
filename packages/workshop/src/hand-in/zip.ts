/** Lists the files of a zip archive. Unpacks a file only when it is read. */
import { isAscii, isUtf8 } from 'node:buffer';
import { buffer } from 'node:stream/consumers';
import { fromBufferPromise, openPromise, type Entry as ZipEntry } from 'yauzl';
import { type Entry, maxEntries, outsidePath, relativePath, tooManyFiles } from './entry.ts';
import { isGeneratedPath } from './file-names.ts';

/** The bits of a Unix file mode that contain the file type, and their value for a symbolic link. */
const typeMask = 0o170000;
const linkType = 0o120000;

/** `source`: the archive, or its path. A file stays open until the process ends. */
export async function entriesOfZip(source: Buffer | string): Promise<Entry[]> {
  // Turns off the library's check of file names, because it refuses `\`, which some Windows programs write. `relativePath` checks
  // the names.
  const options = { autoClose: false, strictFileNames: false };
  const opening = typeof source === 'string' ? openPromise(source, options) : fromBufferPromise(source, options);
  const zip = await opening.catch(rethrowLater);
  const entries: Entry[] = [];
  try {
    for await (const zipEntry of zip.eachEntry()) {
      if (entries.length >= maxEntries) throw tooManyFiles(maxEntries);
      const path = relativePath(nameOf(zipEntry));
      if (/[\\/]$/.test(zipEntry.fileName) || isGeneratedPath(path)) continue;
      const isLink = ((zipEntry.externalFileAttributes >>> 16) & typeMask) === linkType;
      entries.push({
        path,
        kind: isLink ? 'link' : zipEntry.canDecodeFileData() ? 'file' : 'other',
        bytes: zipEntry.uncompressedSize,
        modified: zipEntry.getLastModDate(),
        read: async () => buffer(await zip.openReadStreamPromise(zipEntry)),
      });
    }
  } catch (error) {
    rethrowLater(error);
  }
  return entries;
}

/** Some programs write names in UTF-8 without setting the flag for it. */
const nameOf = ({ fileName, fileNameRaw }: ZipEntry): string =>
  isUtf8(fileNameRaw) && !isAscii(fileNameRaw) ? fileNameRaw.toString() : fileName;

/**
 * Replaces the library's error message for an unsafe path by our own. The library finds some unsafe paths before `relativePath` is
 * called.
 */
function rethrowLater(error: unknown): never {
  const message = error instanceof Error ? error.message : '';
  const name = /^(?:invalid relative path|absolute path|invalid characters in fileName): (.*)$/s.exec(message)?.[1];
  throw name === undefined ? error : outsidePath(name);
}
