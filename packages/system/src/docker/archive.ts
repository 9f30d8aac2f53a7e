/** Creates a tar archive of local files as a stream, for Docker's build context or an image import. */
import { readFileSync, statSync } from 'node:fs';
import { Readable } from 'node:stream';
import { pack } from 'tar-stream';

export type Item =
  | { kind: 'file'; name: string; from: string }
  | { kind: 'text'; name: string; text: string }
  | { kind: 'folder'; name: string; mode: number };

/** Packs the items. Owner and date are the same for all of them, so equal contents produce equal archives. */
export function archive(items: readonly Item[], owner = 0): Readable {
  const tar = pack();
  for (const item of items) {
    const header = { name: item.name, uid: owner, gid: owner, mtime: new Date(0) };
    switch (item.kind) {
      case 'file':
        tar.entry({ ...header, mode: modeInside(item.from) }, readFileSync(item.from));
        break;
      case 'text':
        tar.entry({ ...header, mode: 0o644 }, item.text);
        break;
      case 'folder':
        tar.entry({ ...header, type: 'directory', mode: item.mode });
        break;
      default:
        item satisfies never;
    }
  }
  tar.finalize();
  return Readable.from(tar);
}

/**
 * Returns the file's mode in the archive. All users can read the file, and run it if its owner can, because the node runs as
 * another user.
 */
const modeInside = (file: string): number => (statSync(file).mode & 0o100 ? 0o755 : 0o644);
