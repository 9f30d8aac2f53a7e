// Reads and writes the files of a release. A student's folder lists their hashes, so that an update recognizes unchanged files.
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';

export const hashList = 'packages/released-files.txt';

/** Ignores the kind of line break, which Git changes on Windows. */
export const hashOf = (path, content) =>
  createHash('sha256')
    .update(`${path}\0${content.toString('latin1').replaceAll('\r\n', '\n')}`)
    .digest('base64url')
    .slice(0, 8);

/** Returns the content of each file by its path. The list of hashes comes last. */
export const readRelease = () => {
  const texts = JSON.parse(brotliDecompressSync(readFileSync(new URL('./folder.json.br', import.meta.url))).toString());
  const files = Object.entries(texts).map(([path, text]) => [path, Buffer.from(text, 'latin1')]);
  return new Map([...files, [hashList, `${files.map(([path, content]) => hashOf(path, content)).join(' ')}\n`]]);
};

export const formatJson = (value) => `${JSON.stringify(value, null, 2)}\n`;

export const writeFiles = (folder, files) => {
  for (const [path, content] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    // npm makes a program executable only when it first links it, not after an update.
    writeFileSync(join(folder, path), content, { mode: path.includes('/bin/') ? 0o777 : 0o666 });
  }
};
