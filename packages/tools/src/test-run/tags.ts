/** Selects tests by their tags. The tag `release` puts a test into the second tier. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';

export type Tier = 'first' | 'second' | 'both';

export interface TagFilter {
  readonly tier: Tier;
  readonly hasHouseRules: boolean;
}

/** Returns whether a test with these tags runs. */
export const passesFilter = (tags: readonly string[], filter: TagFilter): boolean =>
  listConditions(filter).every(({ tag, isPresent }) => tags.includes(tag) === isPresent);

/** Returns the options with which Vitest applies the filter. */
export const formatFilter = (filter: TagFilter): string[] =>
  listConditions(filter).map(({ tag, isPresent }) => `--tags-filter=${isPresent ? '' : '!'}${tag}`);

const listConditions = ({ tier, hasHouseRules }: TagFilter): { tag: string; isPresent: boolean }[] => [
  ...(tier === 'both' ? [] : [{ tag: 'release', isPresent: tier === 'second' }]),
  ...(hasHouseRules ? [] : [{ tag: 'house-rules', isPresent: false }]),
];

/** Returns whether a file has the line with which Vitest gives a tag to all its tests. */
export const hasModuleTag = (file: string, tag: 'release' | 'isolated'): boolean =>
  readFileSync(join(root, file), 'utf8').split(/\r?\n/).includes(`// @module-tag ${tag}`);
