/** Reads `provided.yaml`: the files of the provided code that get mutants, their quick tests, and their harmless mutants. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';

export interface ProvidedFile {
  /** Paths from the folder `packages`. */
  tests: readonly string[];
  /** The functions that get mutants. Default: all. */
  only?: readonly string[];
  /** For each reason, the ids of mutants without the file's name. */
  harmless?: Readonly<Record<string, readonly string[]>>;
}

export const inPackages = (path: string): string => fileURLToPath(new URL(`../../../../${path}`, import.meta.url));

/** The keys are paths from the folder `packages`. */
export const providedFiles: Readonly<Record<string, ProvidedFile>> = parse(
  readFileSync(new URL('./provided.yaml', import.meta.url), 'utf8'),
);

/** Returns the survivors without a reason, and the listed ids that match no survivor. */
export function compareSurvivors(
  survivors: readonly string[],
  { harmless = {} }: Pick<ProvidedFile, 'harmless'>,
): { unexplained: string[]; stale: string[] } {
  const listed = Object.values(harmless).flat();
  return {
    unexplained: survivors.filter((id) => !listed.includes(id)),
    stale: listed.filter((id) => !survivors.includes(id)),
  };
}
