/** Lists the files of a zip archive. Unpacks a file only when it is read. */
import { isUtf8 } from 'node:buffer';
import { buffer } from 'node:stream/consumers';
import { fromBufferPromise, getFileNameLowLevel, openPromise, type Entry as ZipEntry } from 'yauzl';
import { type Entry, maxEntries, relativePath, tooManyFiles } from './entry.ts';
import { isGeneratedPath } from './file-names.ts';

/** The bits of a Unix file mode that contain the file type, and their value for a symbolic link. */
const typeMask = 0o170000;
const linkType = 0o120000;

const utf8Flag: number = 0x800;
const unicodePathField: number = 0x7075;

/** `source`: the archive, or its path. A file stays open until the process ends. */
export async function entriesOfZip(source: Buffer | string): Promise<Entry[]> {
  // The library would check each name before its encoding is known. `relativePath` checks the decoded names.
  const options = { autoClose: false, decodeStrings: false };
  const zip = await (typeof source === 'string' ? openPromise(source, options) : fromBufferPromise(source, options));
  const files: ZipEntry[] = [];
  for await (const zipEntry of zip.eachEntry()) {
    if (files.length >= maxEntries) throw tooManyFiles(maxEntries);
    if (isListed(standardNameOf(zipEntry))) files.push(zipEntry);
  }

  const nameOf = await chooseNameDecoder(files);
  return files.flatMap((zipEntry): Entry | [] => {
    const name = nameOf(zipEntry);
    if (!isListed(name)) return [];
    const isLink = ((zipEntry.externalFileAttributes >>> 16) & typeMask) === linkType;
    return {
      path: relativePath(name),
      kind: isLink ? 'link' : zipEntry.canDecodeFileData() ? 'file' : 'other',
      bytes: zipEntry.uncompressedSize,
      modified: zipEntry.getLastModDate(),
      read: async () => buffer(await zip.openReadStreamPromise(zipEntry)),
    };
  });
}

const isListed = (name: string): boolean => !name.endsWith('/') && !isGeneratedPath(name);

/** Some programs write UTF-8 without setting its flag, or add a field with the name in UTF-8. */
const hasUnicodeName = ({ fileNameRaw, extraFields }: ZipEntry): boolean =>
  isUtf8(fileNameRaw) || extraFields.some(({ id }) => id === unicodePathField);

/** Reads a name as Unicode, in which `\` also separates folders, or else in the format's own CP437. */
function standardNameOf(entry: ZipEntry): string {
  const { fileNameRaw, extraFields } = entry;
  return getFileNameLowLevel(isUtf8(fileNameRaw) ? utf8Flag : 0, fileNameRaw, extraFields, !hasUnicodeName(entry));
}

/** Windows writes names in the code page of its language. The library sees all of them together, because one is too short. */
async function chooseNameDecoder(files: readonly ZipEntry[]): Promise<(entry: ZipEntry) => string> {
  const parts = files.flatMap((each) => (hasUnicodeName(each) ? [] : each.fileNameRaw.toString('latin1').split('/')));
  const names = new Set(parts.filter((part) => /\P{ASCII}/u.test(part)));
  if (names.size === 0) return standardNameOf;

  const { decodeBytes, detectEncoding, zipEncodings } = await import('@weekend/system/files/decode-text');
  const encoding = detectEncoding(Buffer.from([...names].join('\n'), 'latin1'), zipEncodings) ?? 'cp437';
  return (entry) => {
    const isStandard = hasUnicodeName(entry) || encoding === 'cp437';
    return (isStandard ? standardNameOf(entry) : decodeBytes(entry.fileNameRaw, encoding)).replaceAll('\\', '/');
  };
}
