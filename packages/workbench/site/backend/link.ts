/** Turns compiled files into modules with `blob:` addresses. Applies the import rules of `weekend grade`. */
import type { ResolveHookSync } from 'node:module';
import { problemText, RestrictionError } from '@weekend/runner/isolation/problem-text';
import { restrictImports } from '@weekend/runner/isolation/restrictions/imports';
import { root } from '@weekend/system/paths';
import { basename, dirname, join } from 'pathe';
import { pathToFileURL } from '../../app/build/replacements/node.ts';
import { type CompiledFile, type CompiledFiles, dataUrl } from '../../app/editor/data.ts';

/** The address of each module, by its text. Unchanged code keeps its address, so the playground does not restart. */
const addresses = new Map<string, string>();

/** The file of each address. */
const filesByAddress = new Map<string, string>();

/** Returns the address of `entry`. Throws a `RestrictionError` for a forbidden import. */
export function linkModules(
  entry: string,
  files: CompiledFiles,
  packages: readonly string[],
  transform: (text: string, file: string) => string = (text) => text,
): string {
  const checkImport = restrictImports(join(root, entry), packages).resolve as ResolveHookSync;
  /** A file has no address while its imports are linked. */
  const linked = new Map<string, string | undefined>();

  function resolve(specifier: string, file: string): string {
    if (packages.includes(specifier)) return dataUrl(`code/${basename(specifier)}.js`);
    const target = join(dirname(file), specifier);
    checkImport(specifier, { parentURL: fileUrl(file), conditions: [], importAttributes: {} }, (name) => {
      const path = join(dirname(file), name);
      if (!files[path]) throw new Error(`${path} does not exist`);
      return { url: fileUrl(path) };
    });
    const address = linked.has(target) ? linked.get(target) : link(target);
    if (address === undefined) throw new RestrictionError(problemText('import-cycle', { file, specifier }));
    return address;
  }

  function link(file: string): string {
    linked.set(file, undefined);
    let { text, imports } = files[file] as CompiledFile;
    for (const { specifier, start, end } of imports.toReversed())
      text = text.slice(0, start) + resolve(specifier, file) + text.slice(end);
    const module = `${transform(text, file)}\n//# sourceURL=${fileUrl(file)}`;
    const address = addresses.get(module) ?? URL.createObjectURL(new Blob([module], { type: 'text/javascript' }));
    addresses.set(module, address);
    filesByAddress.set(address, file);
    linked.set(file, address);
    return address;
  }

  return link(entry);
}

/** Returns the name of a file in stack traces. */
export const fileUrl = (file: string): string => pathToFileURL(join(root, file)).href;

/** Replaces the addresses of linked modules by their files. WebKit ignores `sourceURL`, so its stack traces have addresses. */
export const withFileUrls = (text: string): string =>
  [...filesByAddress].reduce((result, [address, file]) => result.replaceAll(address, fileUrl(file)), text);
