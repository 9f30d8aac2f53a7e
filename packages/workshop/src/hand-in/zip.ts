/** Lists the files of a zip archive. Unpacks a file only when it is read. */
import { isUtf8 } from 'node:buffer';
import { buffer } from 'node:stream/consumers';
import { fromBufferPromise, getFileNameLowLevel, openPromise } from 'yauzl';
import { type Entry, maxEntries, relativePath, tooManyFiles } from './entry.ts';
import { isGeneratedPath } from './file-names.ts';

/** The bits of a Unix file mode that contain the file type, and their value for a symbolic link. */
const typeMask = 0o170000;
const linkType = 0o120000;

const utf8Flag: number = 0x800;
const unicodePathField: number = 0x7075;

/** `source`: the archive, or its path. A file stays open until the process ends. */
export async function entriesOfZip(source: Buffer | string): Promise<Entry[]> {
  // The library would misread UTF-8 without its flag. `relativePath` checks the decoded names.
  const options = { autoClose: false, decodeStrings: false };
  const zip = await (typeof source === 'string' ? openPromise(source, options) : fromBufferPromise(source, options));
  const entries: Entry[] = [];
  for await (const zipEntry of zip.eachEntry()) {
    if (entries.length >= maxEntries) throw tooManyFiles(maxEntries);
    // Some programs write UTF-8 without setting its flag, or add a field with the name in UTF-8.
    const { fileNameRaw, extraFields } = zipEntry;
    const name = getFileNameLowLevel(isUtf8(fileNameRaw) ? utf8Flag : 0, fileNameRaw, extraFields, false);
    if (name.endsWith('/') || isGeneratedPath(name)) continue;

    const isLink = ((zipEntry.externalFileAttributes >>> 16) & typeMask) === linkType;
    entries.push({
      path: relativePath(name),
      hasCodePageName: !isUtf8(fileNameRaw) && !extraFields.some(({ id }) => id === unicodePathField),
      kind: isLink ? 'link' : zipEntry.canDecodeFileData() ? 'file' : 'other',
      bytes: zipEntry.uncompressedSize,
      modified: zipEntry.getLastModDate(),
      read: async () => buffer(await zip.openReadStreamPromise(zipEntry)),
    });
  }
  return entries;
}
