/** Finds the flags of a command line that have no effect. A node, `weekend` and `generate-compose.ts` warn of them, and still run. */

/** For each flag, such as `--shares`: the flag without which it has no effect, or the flags with which it has none. */
export type FlagRules = Readonly<Record<string, { needs: string } | { notWith: readonly string[] }>>;

/** `flag` has no effect with, or without, the flag `other`. */
export interface IgnoredFlag {
  flag: string;
  cause: 'with' | 'without';
  other: string;
}

export function findIgnoredFlags(rules: FlagRules, given: readonly string[]): IgnoredFlag[] {
  return given.flatMap((flag): IgnoredFlag | [] => {
    const rule = rules[flag];
    if (!rule) return [];
    if ('needs' in rule) return given.includes(rule.needs) ? [] : { flag, cause: 'without', other: rule.needs };
    const other = rule.notWith.find((each) => given.includes(each));
    return other ? { flag, cause: 'with', other } : [];
  });
}
