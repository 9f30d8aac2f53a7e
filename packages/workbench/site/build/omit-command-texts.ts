/** The site has no command line, starts no cluster and grades no class, so it needs no texts of these commands. */
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'vite';

const unusedCatalogue =
  /\/messages\/src\/(en|ja)\/(cluster\/|(class|hand-ins|gossip|doctor|help|experiments|board|secrets|student-folder|watch|course|pages|site)\.ts$)/;

/** Returns a plugin that empties these catalogues. The build fails if a module imports `t` and names one of their keys. */
export function omitCommandTexts(): Plugin {
  const omitted: string[] = [];
  const used = new Set<string>();
  return {
    name: 'omit-command-texts',
    async transform(code, id) {
      if (/\/t(\.ts)?['"];/.test(code)) for (const [, key = ''] of code.matchAll(/['"]([\w-]+)['"]/g)) used.add(key);
      if (!unusedCatalogue.test(id)) return null;
      const catalogues = Object.entries<object>(await import(pathToFileURL(id).href));
      omitted.push(...catalogues.flatMap(([, texts]) => Object.keys(texts)));
      return catalogues.map(([name]) => `export const ${name} = {};`).join('\n');
    },
    buildEnd() {
      const needed = omitted.find((key) => used.has(key));
      if (needed) this.error(`The site needs the text "${needed}". Move it to a catalogue that the site contains.`);
    },
  };
}
