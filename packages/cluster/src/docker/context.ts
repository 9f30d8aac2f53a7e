/** Lists the files for the image according to .dockerignore. `docker build` puts the same files into the image. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, matchesGlob, relative, sep } from 'node:path';
import type { Item } from '@weekend/system/docker/archive';
import { root } from '@weekend/system/paths';
import { copiesFolder, oldCopiesFolder } from '@weekend/workshop/hand-in/copies';
import { dockerfile } from '../container.ts';

export interface Ignore {
  /** Paths from the repository's root that are included, with all files below them. */
  included: readonly string[];
  /** Patterns of excluded files, in any folder. */
  excluded: readonly string[];
}

/**
 * Parses our .dockerignore. It must begin with `*`, followed by the included paths (`!path`) and then by the excluded patterns.
 */
export function readIgnore(text: string): Ignore {
  const lines = text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  const [firstPattern, ...rules] = lines;
  const included = rules.filter((line) => line.startsWith('!'));
  const excluded = rules.slice(included.length);
  if (firstPattern !== '*' || excluded.some((line) => line.startsWith('!')))
    throw new Error('Cannot read .dockerignore: expected "*", then lines with "!", then lines without');
  return { included: included.map((line) => line.slice(1)), excluded };
}

/** `copies`: the folders of the hand-ins that the nodes run. The copies of all other hand-ins are left out. */
export function contextItems(copies: readonly string[] = []): Item[] {
  const { included, excluded } = readIgnore(readFileSync(join(root, '.dockerignore'), 'utf8'));
  const files = [...included, ...copies].flatMap((path) =>
    filesBelow(path, [...excluded, copiesFolder, oldCopiesFolder]),
  );
  return [...new Set([dockerfile, ...files])].map((name) => ({ kind: 'file', name, from: join(root, name) }));
}

/** Returns whether the image contains the file with this real path. */
export function isInImage(file: string): boolean {
  const { included, excluded } = readIgnore(readFileSync(join(root, '.dockerignore'), 'utf8'));
  const path = relative(realpathSync(root), file).replaceAll(sep, '/');
  return (
    included.some((each) => `${path}/`.startsWith(`${each}/`)) && !excluded.some((each) => matchesGlob(path, each))
  );
}

/** Returns a hash that changes with each file of the image. */
export function hashContext(copies: readonly string[]): string {
  const hash = createHash('sha256');
  for (const { name } of contextItems(copies)) hash.update(`${name}\0`).update(readFileSync(join(root, name)));
  return hash.digest('hex');
}

/**
 * Returns the files in sorted order, so that equal trees produce equal images. Skips symbolic links; the Dockerfile creates the
 * necessary ones.
 */
function filesBelow(path: string, excluded: readonly string[]): string[] {
  if (excluded.some((pattern) => matchesGlob(path, pattern))) return [];
  if (statSync(join(root, path)).isFile()) return [path];
  return readdirSync(join(root, path), { withFileTypes: true })
    .filter((entry) => entry.isFile() || entry.isDirectory())
    .map(({ name }) => `${path}/${name}`)
    .sort()
    .flatMap((child) => filesBelow(child, excluded));
}
