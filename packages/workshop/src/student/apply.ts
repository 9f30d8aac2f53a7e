/** Everything that changes the student's record. Only the two stores call `apply`. */
import type { Grade } from '../grade.ts';
import { passesMainPath } from '../main-path.ts';
import { type SavedStart, type StepStart, startAfterGrade, withRequestedReport } from '../step-start.ts';
import type { ClosedEnding, NamedStage, Student, Work } from './record.ts';
import { toSavedGrade } from './saved-grade.ts';
import { skipAfterGrade, usesReference } from './skips.ts';
import type { StageFiles } from './stage-files.ts';
import { view } from './view.ts';

export type StudentEvent =
  | Graded
  | { kind: 'asked-for-report'; stage: NamedStage; milestone: string }
  | { kind: 'reset'; stage: NamedStage }
  | { kind: 'opened-hints'; key: string; count: number; total: number }
  | { kind: 'skipped' | 'taken-back'; stages: readonly NamedStage[] }
  | { kind: 'closed-ending'; ending: ClosedEnding };

/** `files`: the files at the start of the grade. */
type Graded = { kind: 'graded'; stage: NamedStage; grade: Grade; files: StageFiles };

/** Returns the new record. Unchanged values stay the same objects, so a store can see what it must write. */
export function apply(student: Student, event: StudentEvent, work: Work): Student {
  const { startOf } = view(student, work);
  switch (event.kind) {
    case 'graded':
      return applyGrade(student, event, startOf(event.stage, event.files.text), work.hashTests());
    case 'asked-for-report':
      return withStart(student, event.stage, withRequestedReport(startOf(event.stage), event.milestone));
    case 'reset':
      // The reached step stays, because `undo` can restore the file.
      return withStart(student, event.stage, { ...startOf(event.stage), passed: [], begun: [], failed: [] });
    case 'opened-hints': {
      const count = Math.min((student.hints[event.key] ?? 0) + event.count, event.total);
      return { ...student, hints: { ...student.hints, [event.key]: count } };
    }
    case 'skipped':
    case 'taken-back': {
      const skips = { ...student.skips };
      for (const stage of event.stages) skips[stage.name] = { kind: event.kind, hash: work.filesOf(stage)?.stageHash };
      return { ...student, skips };
    }
    case 'closed-ending': {
      // A finished ending stays finished.
      const isFinished = student.endings.some(({ name, how }) => name === event.ending.name && how === 'finish');
      return isFinished ? student : { ...student, endings: [...student.endings, event.ending] };
    }
    default:
      return event satisfies never;
  }
}

function applyGrade(student: Student, { stage, grade, files }: Graded, start: StepStart, testsHash: string): Student {
  const { grades, skips, endings } = student;
  const { name } = stage;
  const hasPassed = passesMainPath(stage, grade.milestones);
  const skip = skips[name] && skipAfterGrade(skips[name], files, grades[name], hasPassed);
  // An ending that ran without this stage is offered again.
  const reopened = hasPassed && !usesReference(skip) && endings.find(({ without }) => without.includes(name));
  return {
    ...withStart(student, stage, startAfterGrade(stage, start, grade, files.text)),
    // In step 0, the student has started the stage again, so its last grade says nothing about this file.
    grades: {
      ...grades,
      [name]: toSavedGrade(stage, grade, files, testsHash, start.step === 0 ? undefined : grades[name]),
    },
    skips: { ...skips, [name]: skip },
    endings: reopened ? endings.filter((each) => each.name !== reopened.name) : endings,
  };
}

const withStart = (student: Student, { name }: NamedStage, start: SavedStart): Student => ({
  ...student,
  starts: { ...student.starts, [name]: start },
});
