/** Handles the errors and the wrong results of a user's `check`. */
import { messageOf } from '../call-handler.ts';

interface Rule<Seen> {
  name: string;
  check(seen: Seen, past: object): string | undefined;
}

/** Returns a rule that breaks if `check` throws, as a failed `expect` does. Stores each error under its message. */
export const guardRule = <Seen>(rule: Rule<Seen>, errors: Map<string, unknown>): Rule<Seen> => ({
  ...rule,
  check(seen, past) {
    let result: unknown;
    try {
      result = rule.check(seen, past);
    } catch (error) {
      errors.set(messageOf(error), error);
      return messageOf(error);
    }
    if (result === undefined || (typeof result === 'string' && result !== '')) return result;
    const found = result instanceof Promise ? 'a promise' : JSON.stringify(result);
    throw new TypeError(
      `The \`check\` of "${rule.name}" returned ${found}. Return undefined if the rule holds, and otherwise a string that says what is wrong.`,
    );
  },
});
