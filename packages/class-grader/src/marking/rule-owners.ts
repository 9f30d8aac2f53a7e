/** Finds the students that the extensions and overrides of a course name. */
import { basename } from 'node:path';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';
import type { Course } from '@weekend/workshop/marks/course';
import { keysOf, normalizeKey, spellingsOf } from '../roster/match.ts';
import type { Identity } from './identities.ts';

interface RuleOwners {
  /** The identities that each name means: one, or the members of a team. */
  owners: ReadonlyMap<string, readonly Identity[]>;
  warnings: readonly string[];
}

/**
 * Resolves each name in the course. Changes `all`, so that each identity with points from an override has a student.
 * Throws a `UserError` if a name can mean several students.
 */
export function findOwners(course: Course, all: Identity[], hasRoster: boolean): RuleOwners {
  const warnings: string[] = [];
  const { overrides, extensions } = course;
  const owners = new Map<string, Identity[]>();
  const withPoints = overrides.filter(({ target }) => target !== 'file');
  for (const { student: name, file, line } of new Set([...withPoints, ...overrides, ...extensions])) {
    const found = findIdentities(name, all);
    const isOneTeam = found.every(
      ({ student }) => student?.team && spellingsOf(student.team)[0] === spellingsOf(name)[0],
    );
    if (found.length > 1 && !isOneTeam)
      throw new UserError(t('course-mistake', { file, line, why: t('course-ambiguous', { student: name }) }));
    const needsRow = !found[0]?.student && withPoints.some(({ student }) => student === name);
    if (needsRow && !hasRoster) {
      found.push({});
      all.push(...found);
      warnings.push(t('course-new-student', { file, line, student: name }));
    }
    if (needsRow && found[0])
      found[0].student = { name: `${name} (${basename(course.file)})`, labels: [name], handIns: [] };
    const isListed = found.length > 0;
    if (!found[0]?.student && (isListed || !hasRoster))
      warnings.push(t('course-unused', { file, line, student: name }));
    owners.set(name, found);
  }
  return { owners, warnings };
}

function findIdentities(name: string, all: readonly Identity[]): Identity[] {
  const withKey = all.filter(({ student, person }) =>
    (person ? keysOf(person) : [student?.id]).includes(normalizeKey(name)),
  );
  if (withKey.length > 0) return withKey;
  const spellings = spellingsOf(name);
  return all.filter(({ student, person }) => {
    const names = [...(student ? [student.name, ...student.labels] : []), ...(person ? [person.name] : [])];
    return student?.id === name || names.flatMap(spellingsOf).some((each) => spellings.includes(each));
  });
}
