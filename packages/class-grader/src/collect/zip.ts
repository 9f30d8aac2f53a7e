/** Lists the files of a zip archive. Unpacks a file only when it is read. */
import { isAscii, isUtf8 } from 'node:buffer';
import { buffer } from 'node:stream/consumers';
import { fromBufferPromise } from 'yauzl';
import { type Entry, maxEntries, outsidePath, relativePath, tooManyFiles } from './entry.ts';

/** The bits of a Unix file mode that contain the file type, and their value for a symbolic link. */
const typeMask = 0o170000;
const linkType = 0o120000;

export async function entriesOfZip(data: Buffer): Promise<Entry[]> {
  // Turns off the library's check of file names, because it refuses `\`, which some Windows programs write. `relativePath` checks
  // the names.
  const zip = await fromBufferPromise(data, { autoClose: false, strictFileNames: false }).catch(rethrowLater);
  const entries: Entry[] = [];
  try {
    for await (const zipEntry of zip.eachEntry()) {
      if (entries.length >= maxEntries) throw tooManyFiles();
      // Some programs write names in UTF-8 without setting the flag for it.
      const { fileName, fileNameRaw } = zipEntry;
      const path = relativePath(isUtf8(fileNameRaw) && !isAscii(fileNameRaw) ? fileNameRaw.toString() : fileName);
      if (/[\\/]$/.test(zipEntry.fileName)) continue;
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

/**
 * Replaces the library's error message for an unsafe path by our own. The library finds some unsafe paths before `relativePath` is
 * called.
 */
function rethrowLater(error: unknown): never {
  const message = error instanceof Error ? error.message : '';
  const name = /^(?:invalid relative path|absolute path|invalid characters in fileName): (.*)$/s.exec(message)?.[1];
  throw name === undefined ? error : outsidePath(name);
}
