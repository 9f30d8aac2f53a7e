/** Lists the files of a tar archive, compressed or not. Keeps the contents only of files that can belong to a stage. */
import { Readable, Transform } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { t } from '@weekend/messages/t';
import { formatSize } from '@weekend/system/format-size';
import { extract, type Header } from 'tar-stream';
import {
  type Entry,
  maxArchiveBytes,
  maxEntries,
  maxFileBytes,
  relativePath,
  SubmissionError,
  tooManyFiles,
} from './entry.ts';
import { isArchiveName, isCodeName, isGeneratedPath } from './file-names.ts';

/** Limits the time for a small archive that unpacks into a huge one. */
const maxUnpackedBytes = 4 * 2 ** 30;

export async function entriesOfTar(data: Buffer): Promise<Entry[]> {
  const entries: Entry[] = [];
  let keptBytes = 0;
  const tar = extract();
  tar.on('entry', (header, stream, next) => {
    const parts: Buffer[] = [];
    stream.on('error', next).on('end', next);
    try {
      const entry = entryOf(header, parts);
      if (entries.length >= maxEntries) throw tooManyFiles(maxEntries);
      const isListed = header.type !== 'directory' && !isGeneratedPath(entry.path);
      if (isListed) entries.push(entry);
      if (isListed && canBeRead(entry)) {
        keptBytes += entry.bytes;
        if (keptBytes > maxArchiveBytes) throw unpacksTooMuch(maxArchiveBytes);
        stream.on('data', (part) => parts.push(part as Buffer));
      }
      stream.resume();
    } catch (error) {
      tar.destroy(error as Error);
    }
  });
  const isCompressed = data[0] === 0x1f && data[1] === 0x8b;
  const steps = [
    Readable.from([data]),
    ...(isCompressed ? [createGunzip({ chunkSize: 2 ** 20 })] : []),
    limitBytes(maxUnpackedBytes),
    tar,
  ];
  await pipeline(steps as never);
  return entries;
}

function entryOf({ name, size: bytes = 0, type, mtime }: Header, parts: readonly Buffer[]): Entry {
  const isFile = type === 'file' || type === 'contiguous-file';
  const isLink = type === 'symlink' || type === 'link';
  const kind = isFile ? 'file' : isLink ? 'link' : 'other';
  return { path: relativePath(name), kind, bytes, modified: mtime, read: async () => Buffer.concat(parts) };
}

const canBeRead = ({ kind, bytes, path }: Entry): boolean =>
  kind === 'file' &&
  (isArchiveName(path) || (bytes <= maxFileBytes && (isCodeName(path) || /\.[cm]?[jt]s$/i.test(path))));

/** Passes data through, and fails after `maxBytes` bytes. */
function limitBytes(maxBytes: number): Transform {
  let receivedBytes = 0;
  return new Transform({
    transform(part: Buffer, _encoding, done) {
      receivedBytes += part.length;
      if (receivedBytes > maxBytes) done(unpacksTooMuch(maxBytes));
      else done(null, part);
    },
  });
}

const unpacksTooMuch = (maxBytes: number): SubmissionError =>
  new SubmissionError(t('hand-in-unpacks-large', { most: formatSize(maxBytes) }));
