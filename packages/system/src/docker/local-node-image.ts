/** Collects this machine's Node.js and the libraries that it needs, to create a base image. Works only on Linux. */
import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { dirname, isAbsolute, join, normalize } from 'node:path';
import type { Item } from './archive.ts';

/** Returns the files of a minimal system for this Node.js, with the user `node` as in the official image. */
export const localNodeFiles = (node: string): Item[] => [
  { kind: 'folder', name: 'tmp', mode: 0o1777 },
  { kind: 'text', name: 'etc/passwd', text: 'root:x:0:0::/:/\nnode:x:1000:1000::/:/\n' },
  { kind: 'text', name: 'etc/group', text: 'root:x:0:\nnode:x:1000:\n' },
  { kind: 'text', name: 'etc/nsswitch.conf', text: 'hosts: files dns\n' },
  // Each file keeps its path, because some builds look for their libraries in a folder beside the program.
  ...[node, ...librariesOf(node)].map((from): Item => ({ kind: 'file', name: from.slice(1), from })),
];

/** Returns the Dockerfile instructions with which a container finds this Node.js and its libraries. */
export const localNodeSettings = (node: string): string[] => [
  `ENV PATH=${JSON.stringify(dirname(node))}`,
  `ENV LD_LIBRARY_PATH=${JSON.stringify(process.env.LD_LIBRARY_PATH ?? '')}`,
  'CMD ["node"]',
];

/** Returns the libraries that Node.js loads at start, and those that the C library loads later to resolve host names. */
function librariesOf(node: string): string[] {
  const script = 'process.report.excludeNetwork = true; process.report.getReport().sharedObjects.join("\\n")';
  const loaded = execFileSync(node, ['--print', script], { encoding: 'utf8' }).trim().split('\n');
  // A library without a path is part of the kernel, so there is no file to copy.
  const files = loaded.filter((path) => isAbsolute(path)).map(normalize);
  const folders = [...new Set(files.map((path) => dirname(path)))];
  const lookUp = folders.flatMap((folder) =>
    readdirSync(folder)
      .filter((name) => /^lib(nss_(files|dns)|resolv)\.so\.2$/.test(name))
      .map((name) => join(folder, name)),
  );
  return [...new Set([...files, ...lookUp])];
}
