/** Writes the overrides that end the mentor's actions. Unlike an edit of a submission, an override outlasts the next download of the same files. */
import { resolve } from 'node:path';
import { courseStages } from '@weekend/workshop/marks/counted';
import { type Course, courseFileName, privateFileOf } from '@weekend/workshop/marks/course';
import type { Plan } from '../marking/plan.ts';
import { isTracked } from '../marking/tracked-names.ts';
import type { CountedReport, StudentRow } from '../report/document.ts';
import { nameOf } from '../report/notes.ts';
import { findBrokenStages, listActions } from './actions.ts';

export function suggestOverrides(report: CountedReport, course: Course, plan: Plan): CountedReport['overrides'] {
  // An override does not match a submission with the roster.
  const rosterActions = report.rosterActions ?? [];
  const unmatched = rosterActions.flatMap(({ kind, student }) => (kind === 'unmatched' ? student : []));
  const open = new Set(listActions(report).map(({ student }) => student));
  const rows = report.students.filter(({ student }) => open.has(student) && !unmatched.includes(student));
  // A run that leaves out stages of the course applies no overrides.
  if (rows.length === 0 || (plan.rules && !plan.course)) return undefined;

  const last = course.files.at(-1);
  const file = last && isTracked(last) ? privateFileOf(last) : (last ?? resolve(courseFileName));
  // A new course must repeat the calculation of this run, because its defaults differ.
  const stages = `stages: ${courseStages(course)
    .map(({ number }) => number)
    .join(', ')}`;
  const rules = last ? [] : [stages, `scale: ${course.scale}`, ...(course.isMainPathOnly ? [] : ['milestones: all'])];
  const heading = course.overrides.some((each) => each.file === file) ? [] : ['overrides:'];
  return { file, lines: [...rules, ...heading, ...rows.flatMap(linesOf)] };
}

function linesOf(row: StudentRow): string[] {
  const login = row.logins?.[0] ?? row.id ?? row.student;
  const student = /^\w[\w.@-]*$/.test(login) ? login : JSON.stringify(login);
  const name = login === nameOf(row) ? [] : [nameOf(row)];
  const targets = new Set([...(row.undecided ?? []), ...findBrokenStages(row)]);
  return (targets.size === 0 || targets.has('mark') ? ['mark'] : [...targets]).map((target) => {
    const [stage, key = 'points'] = target.split('/');
    const rule = target === 'mark' || target === 'days-late' ? target : `stage: ${stage}, ${key}`;
    const value = key === 'file' ? '"FILE"' : 'NUMBER';
    const result = row.stages.find((each) => each.stage === stage);
    const versions = key === 'file' && result?.kind === 'refused' ? (result.versions ?? []) : [];
    const comment = [...name, ...versions].join(' | ').replaceAll(/\s/g, ' ');
    return `  - { student: ${student}, ${rule}: ${value}, reason: "TEXT", for: ${row.fingerprint} }${comment && ` # ${comment}`}`;
  });
}
