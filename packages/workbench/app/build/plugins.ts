/** The Vite plugins that the editor and its compiler need. */
import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { join } from 'pathe';
import type { Plugin } from 'vite';
import type { EditorData } from '../editor/data.ts';
import { collectStages, collectTypes, compilerFile } from './editor-data.ts';

const replacement = (name: string): string => join(fileURLToPath(import.meta.url), '../replacements', name);

/** Replaces the modules that need Node.js. */
export const browserModules: Plugin = {
  name: 'browser-modules',
  config: () => ({
    resolve: {
      alias: [
        { find: 'node:path', replacement: fileURLToPath(import.meta.resolve('pathe')) },
        { find: /^node:.*/, replacement: replacement('node.ts') },
        { find: /^(typescript|@typescript\/typescript6)$/, replacement: compilerFile },
      ],
    },
  }),
  load: (id) =>
    id.endsWith('/messages/src/language.ts') ? `export * from ${JSON.stringify(replacement('language.ts'))};` : null,
};

/** Only the grader runs the suites. Without this plugin, the page's bundle would contain a readable copy. */
export const omitSuites: Plugin = {
  name: 'omit-suites',
  enforce: 'pre',
  resolveId: (_source, importer = '', { kind }) =>
    kind === 'dynamic-import' && /\/grading\/src\/.+\/stage\.ts$/.test(importer) ? false : null,
};

/** Adds the stubs and the types to the pages of the local workbench. The site has them among its other data. */
export function writeEditorData(): Plugin {
  let data: EditorData;
  let folder: string;
  return {
    name: 'write-editor-data',
    config() {
      data = { stages: collectStages(), types: collectTypes() };
      folder = `data-${createHash('sha256').update(JSON.stringify(data)).digest('hex').slice(0, 12)}`;
      return { define: { DATA_FOLDER: JSON.stringify(folder) } };
    },
    generateBundle() {
      for (const [name, value] of Object.entries(data))
        this.emitFile({ type: 'asset', fileName: `assets/${folder}/${name}.json`, source: JSON.stringify(value) });
    },
  };
}

/** WebKit runs the entry of a worker again if a chunk imports it. This option moves the shared code to a chunk of its own. */
export const separateWorkerEntry: Plugin = {
  name: 'separate-worker-entry',
  options: (options) => ({ ...options, preserveEntrySignatures: 'strict' }),
};
