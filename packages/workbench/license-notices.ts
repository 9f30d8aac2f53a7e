/**
 * Adds `licenses.txt` to a bundle: the licence of each library and font in it. Vite's own option leaves out workers and fonts.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Plugin } from 'vite';

/** The folders of the bundled packages. Vite builds the workers before it finishes the pages. */
const folders = new Set<string>();

/** The plugin for the build of a worker. */
export function collectLicenses(): Plugin {
  let root = '';
  return {
    name: 'collect-licenses',
    configResolved(config) {
      root = config.root;
    },
    generateBundle(_options, bundle) {
      const files = Object.values(bundle).flatMap((file) =>
        file.type === 'chunk' ? file.moduleIds : file.originalFileNames,
      );
      for (const file of files.filter((each) => !each.startsWith('\0'))) {
        const [folder] = /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file) ?? [];
        if (folder) folders.add(resolve(root, folder));
      }
    },
  };
}

/** The plugins for the build of the pages. */
export const writeLicenses = (): Plugin[] => [
  collectLicenses(),
  {
    name: 'write-licenses',
    generateBundle() {
      const notices = [...new Set([...folders].map(noticeOf))].sort();
      this.emitFile({ type: 'asset', fileName: 'assets/licenses.txt', source: notices.join('\n\n') });
    },
  },
];

function noticeOf(folder: string): string {
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8').trim();
  const { name, version, license } = JSON.parse(read('package.json'));
  const texts = readdirSync(folder).filter((file) => /^(licen[cs]e|notice|thirdpartynotice)/i.test(file));
  return [`==== ${name} ${version} (${license}) ====`, ...texts.map(read)].join('\n\n');
}
