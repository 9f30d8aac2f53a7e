/** Selects tests by their tags. The tag `release` puts a test into the second tier. */
import { isInSecondTier } from './first-tier.ts';

export type Tier = 'first' | 'second' | 'both';

export interface TagFilter {
  readonly tier: Tier;
  readonly hasHouseRules: boolean;
}

/** Returns whether a test of `file` with these tags runs. */
export function passesFilter(file: string, tags: readonly string[], filter: TagFilter): boolean {
  const all = isInSecondTier(file) ? [...tags, 'release'] : tags;
  return listConditions(filter).every(({ tag, isPresent }) => all.includes(tag) === isPresent);
}

/** Returns the options with which Vitest applies the filter. */
export const formatFilter = (filter: TagFilter): string[] =>
  listConditions(filter).map(({ tag, isPresent }) => `--tags-filter=${isPresent ? '' : '!'}${tag}`);

const listConditions = ({ tier, hasHouseRules }: TagFilter): { tag: string; isPresent: boolean }[] => [
  ...(tier === 'both' ? [] : [{ tag: 'release', isPresent: tier === 'second' }]),
  ...(hasHouseRules ? [] : [{ tag: 'house-rules', isPresent: false }]),
];
