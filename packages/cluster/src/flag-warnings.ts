/** Warns of flags that have no effect, in the user's language. */
import { t } from '@weekend/messages/t';
import { type FlagRules, findIgnoredFlags } from '@weekend/process/ignored-flags';
import { printWarning } from '@weekend/workshop/terminal/output';

export function warnOfIgnoredFlags(rules: FlagRules, given: readonly string[]): void {
  for (const { flag, cause, other } of findIgnoredFlags(rules, given))
    printWarning(t(`flag-ignored-${cause}`, { flag, other }));
}
