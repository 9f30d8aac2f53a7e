/** Lists the students whose calculated grade does not reach the gradebook, and those who have no grade at all. */
import { t } from '@weekend/messages/t';
import type { Action } from '../report/document.ts';
import { type Gradebook, hasGrade } from './gradebook.ts';
import { describeAmbiguous, type Matching } from './match.ts';
import { detailsOf, type Person, type Roster, uniqueName } from './roster.ts';

/** `reported`: the people with a row in the report, which an override gives them also without a submission. */
export function listRosterActions(
  roster: Roster,
  { ambiguous, unknown, missing }: Matching,
  reported: readonly Person[],
  gradebook: Gradebook | undefined,
): Action[] {
  const unmatched = (student: string, why: string): Action => ({ kind: 'unmatched', student, name: student, why });
  const ungraded = missing.filter((person) => !reported.includes(person) && !hasGrade(person, roster));
  return [
    ...ambiguous.map((claim) => unmatched(claim.student, describeAmbiguous(claim))),
    ...unknown.map((student) => unmatched(student, t('class-why-unknown'))),
    ...(gradebook?.conflicts ?? []),
    ...ungraded.map((person): Action => {
      const name = uniqueName(person, roster);
      return { kind: 'missing', name, why: t('class-why-missing'), ...detailsOf(person, roster) };
    }),
  ];
}
