/**
 * Imports a test with a mutant of one file, without writing to the disk. Only the modules that depend on this file are loaded
 * again, under URLs with the mutant's number.
 */
import { registerHooks } from 'node:module';
import { pathToFileURL } from 'node:url';
import { compile, type Edit } from '../loops.ts';

/** A test with more iterations of loops than this counts as endless. */
const maxTurns = 1e6;
let turns = 0;

export const resetLoopCounter = (): void => {
  turns = 0;
};

export const hasEndlessLoop = (): boolean => turns > maxTurns;

/** Installs the loader. The result imports a test with `edits[number]`, after the test was imported once without a mutant. */
export function installMutants(file: string, edits: readonly Edit[]): (test: string, number: number) => Promise<void> {
  const fileUrl = pathToFileURL(file).href;
  const importers = new Map<string, Set<string>>();
  const sources = new Map<string, string>();
  const dependents = new Set([fileUrl]);
  Object.assign(globalThis, {
    countTurn() {
      if (++turns > maxTurns) throw new Error(`a loop without end: ${maxTurns} turns`);
    },
  });
  registerHooks({
    resolve(specifier, context, next) {
      const found = next(specifier, context);
      const [parent = '', number] = (context.parentURL ?? '').split('?mutant=');
      if (number === undefined) importers.set(found.url, (importers.get(found.url) ?? new Set<string>()).add(parent));
      return number !== undefined && dependents.has(found.url)
        ? { ...found, url: `${found.url}?mutant=${number}` }
        : found;
    },
    load(fullUrl, context, next) {
      const [url = '', number] = fullUrl.split('?mutant=');
      if (number === undefined) return next(fullUrl, context);
      const source = url === fileUrl ? compile(url, edits[Number(number)]) : (sources.get(url) ?? compile(url));
      sources.set(url, source);
      return { format: 'module', source, shortCircuit: true };
    },
  });
  return async (test, number) => {
    for (const url of dependents) for (const importer of importers.get(url) ?? []) dependents.add(importer);
    await import(`${pathToFileURL(test)}?mutant=${number}`);
  };
}
