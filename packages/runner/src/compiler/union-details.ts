/**
 * Leaves out the details of a compiler error that are about one member of a union. If no member fits a value, the
 * compiler guesses one, which can belong to a later step.
 */
import type { Diagnostic } from './diagnostics.ts';

/** Returns the details that are about the student's mistake. `rest` is the source, from the place of the error. */
export function withoutUnionMember({ message, details }: Diagnostic, rest: string): readonly string[] {
  const lines = [message, ...details];
  const guess = details.findIndex((line, i) => isGuessedMember(lines[i] ?? '', line, rest));
  if (guess >= 0) return details.slice(0, guess);

  const [outer = '', last = ''] = lines.slice(-2);
  const hasNoKind = /is missing the following properties from type .*: (\w+, )*kind\b/.test(last);
  return hasNoKind || blamesOnlyNull(outer, last) ? details.slice(0, -1) : details;
}

/** Returns whether `detail` compares the value of `outer` with one member of the expected type, which its `kind` does not select. */
function isGuessedMember(outer: string, detail: string, rest: string): boolean {
  const [whole, part] = [comparedTypes(outer), comparedTypes(detail)];
  if (!whole || !part || whole.found !== part.found || whole.expected === part.expected) return false;

  const kind = kindOf(part.found);
  // The name of a type, such as `Request`, hides its `kind`.
  if (kind === undefined) return /^[A-Z]\w*$/.test(part.found);

  const memberKind = kindOf(part.expected);
  if (memberKind !== undefined) return kind !== memberKind;
  // If an object literal spells out a `kind` that no member has, the compiler reports that `kind` instead. A spread hides it.
  return kind.toLowerCase() !== part.expected.toLowerCase() && !/^[^{\n]*\{[^{}]*\bkind\b/.test(rest);
}

const comparison =
  /ype '(.*?)' (?:is not assignable to (?:parameter of )?|but required in |is missing the following properties from )type '(.*)'/;

function comparedTypes(line: string): { found: string; expected: string } | undefined {
  const [, found, expected] = comparison.exec(line) ?? [];
  return found && expected ? { found, expected } : undefined;
}

const kindOf = (type: string): string | undefined => /^\{[^{]* kind: ["']([^"']*)["'];/.exec(type)?.[1];

/** Returns whether `detail` is about `null` or `undefined`, although the other members of the value's type do not fit either. */
function blamesOnlyNull(outer: string, detail: string): boolean {
  const [, found, expected = ''] = /ype '([^'({]*)' is not assignable to .*?type '(.*)'/.exec(outer) ?? [];
  if (!found || !/^Type '(null|undefined)'/.test(detail)) return false;
  // An alias hides its members. The course's alias with `null` is `Value`, whose other member is `string`.
  const members = found.includes(' | ') ? found.split(' | ') : ['string'];
  return !members.every((member) => ['null', 'undefined', ...expected.split(' | ')].includes(member));
}
