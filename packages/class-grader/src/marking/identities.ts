/** Pairs the submissions with the people of the roster, and lists those without a partner. */
import { t } from '@weekend/messages/t';
import type { Student } from '../collect/student.ts';
import type { Finding } from '../report/document.ts';
import { hasGrade } from '../roster/gradebook.ts';
import { describeAmbiguous, describeChangedNumbers, type Matching } from '../roster/match.ts';
import { detailsOf, type Person, type Roster, uniqueName } from '../roster/roster.ts';

/** A submission, a row of the roster, or both. */
export interface Identity {
  student?: Student | undefined;
  person?: Person | undefined;
  /** Whether a submission that could not be matched may be this person's. */
  mayHaveWork?: boolean;
}

export function listIdentities(students: readonly Student[], roster?: Roster, matching?: Matching): Identity[] {
  const matched = new Set(matching?.people.values());
  const claimed = new Set(matching?.ambiguous.flatMap(({ people }) => people));
  const others = roster?.people.filter((person) => !matched.has(person)) ?? [];
  return [
    ...students.map((student) => ({ student, person: matching?.people.get(student.name) })),
    ...others.map((person) => ({ person, mayHaveWork: claimed.has(person) })),
  ];
}

/** `reported`: the people with a row in the report, which an override gives them also without a submission. */
export function listUnmatched(roster: Roster, matching: Matching, reported: readonly Person[]): Finding[] {
  const unmatched = (student: string, text: string): Finding => ({ kind: 'unmatched', student, name: student, text });
  const ungraded = matching.missing.filter((person) => !reported.includes(person) && !hasGrade(person, roster));
  return [
    ...matching.ambiguous.map((claim) => unmatched(claim.student, describeAmbiguous(claim))),
    ...matching.unknown.map((student) => unmatched(student, t('class-why-unknown'))),
    ...ungraded.map((person): Finding => {
      const name = uniqueName(person, roster);
      return { kind: 'missing', name, text: t('class-why-missing'), ...detailsOf(person, roster) };
    }),
    ...describeChangedNumbers(matching).map((text): Finding => ({ kind: 'warning', text })),
  ];
}
