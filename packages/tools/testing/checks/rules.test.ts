/** Tests that the repository follows every rule, and that every rule detects its example of a violation. */
import { describe, expect, it } from 'vitest';
import { repository } from './repository.ts';
import { houseRules, rules } from './rules/index.ts';

const files = repository();

for (const rule of rules) {
  describe(rule.name, { tags: houseRules.includes(rule) ? ['house-rules'] : [] }, () => {
    it('the repository follows it', () => expect(rule.check(files)).toEqual([]));
    it('detects a violation', () => expect(rule.check(rule.broken)).not.toEqual([]));
  });
}
