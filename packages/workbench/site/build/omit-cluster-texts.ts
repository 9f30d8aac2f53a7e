/** The site starts no cluster, so it needs no texts of the commands for clusters. */
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'vite';

/** Returns a plugin that empties these catalogues. The build fails if a module imports `t` and names one of their keys. */
export function omitClusterTexts(): Plugin {
  const omitted: string[] = [];
  const used = new Set<string>();
  return {
    name: 'omit-cluster-texts',
    async transform(code, id) {
      if (/\/t(\.ts)?['"];/.test(code)) for (const [, key = ''] of code.matchAll(/['"]([\w-]+)['"]/g)) used.add(key);
      if (!/\/messages\/src\/(en|ja)\/cluster\//.test(id)) return null;
      const catalogues = Object.entries<object>(await import(pathToFileURL(id).href));
      omitted.push(...catalogues.flatMap(([, texts]) => Object.keys(texts)));
      return catalogues.map(([name]) => `export const ${name} = {};`).join('\n');
    },
    buildEnd() {
      const needed = omitted.find((key) => used.has(key));
      if (needed)
        this.error(`The site needs the text "${needed}". Move it out of the folder "cluster" of the messages.`);
    },
  };
}
