/** An npm registry on this computer that serves the packages in `node_modules`, so that tests of `npm install` need no network. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename, dirname, join } from 'node:path';
import { createGzip } from 'node:zlib';
import { listEntries, listFolder } from '@weekend/grading/list-folder';
import { root } from '@weekend/system/paths';

export interface Registry {
  url: string;
  close(): void;
}

/** Imitates a bad network: it drops the first request for the package `yaml`, and breaks off the first download of `commander`. */
export async function startRegistry(): Promise<Registry> {
  const packages = installedPackages();
  const unreliable = new Set(['yaml', 'commander']);
  const server = createServer((request, response) => {
    const [name = '', version] = decodeURIComponent(request.url ?? '')
      .slice(1)
      .split('/-/');
    const folder = packages.get(name)?.get(version ?? '');
    if (name === 'yaml' && unreliable.delete(name)) request.socket.destroy();
    else if (folder && unreliable.delete(name))
      response.writeHead(200, { 'content-length': 1000 }).write('\x1f', () => request.socket.destroy());
    else if (folder) {
      const args = ['-cf', '-', '--exclude=node_modules', '-C', dirname(folder), basename(folder)];
      const tar = spawn('tar', args, { stdio: ['ignore', 'pipe', 'inherit'] });
      // Compression would take most of the time of an installation.
      tar.stdout.pipe(createGzip({ level: 0, chunkSize: 2 ** 20 })).pipe(response);
    } else {
      const document = describe(name, packages.get(name), `http://${request.headers.host}`);
      response
        .writeHead(document ? 200 : 404, { 'content-type': 'application/json' })
        .end(JSON.stringify(document ?? {}));
    }
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return { url: `http://127.0.0.1:${port}/`, close: () => server.close() };
}

type Folders = Map<string, string>;

/** Returns the installed packages by name, each with the folder of every installed version. */
function installedPackages(): ReadonlyMap<string, Folders> {
  const found = new Map<string, Folders>();
  // pnpm installs some versions in the folder of the package that needs them.
  const homes = [root, ...listFolder(join(root, 'packages')).map((name) => join(root, 'packages', name))];
  for (const folder of homes.flatMap((home) => packageFolders(join(home, 'node_modules')))) {
    const { name, version } = manifestOf(folder);
    found.set(name, (found.get(name) ?? new Map()).set(version, folder));
  }
  return found;
}

/** Includes packages inside other packages. The packages of the workspace are links, and are left out. */
function packageFolders(modules: string): string[] {
  if (!existsSync(modules)) return [];
  return listEntries(modules)
    .filter((entry) => entry.isDirectory() && !entry.name.startsWith('.'))
    .map(({ name }) => join(modules, name))
    .flatMap((folder) =>
      existsSync(join(folder, 'package.json'))
        ? [folder, ...packageFolders(join(folder, 'node_modules'))]
        : basename(folder).startsWith('@')
          ? packageFolders(folder)
          : [],
    );
}

const manifestOf = (folder: string): { name: string; version: string } =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));

/** Returns the description of a package that npm reads before it downloads a version. */
function describe(name: string, folders: Folders | undefined, url: string): object | undefined {
  if (!folders) return undefined;
  const versions = [...folders].map(([version, folder]) => {
    const tarball = `${url}/${name.replace('/', '%2f')}/-/${version}`;
    return [version, { ...manifestOf(folder), dist: { tarball } }];
  });
  return { name, 'dist-tags': { latest: [...folders.keys()].at(-1) }, versions: Object.fromEntries(versions) };
}
