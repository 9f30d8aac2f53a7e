/** Everything that commands and pages can read from the student's record and files. */

import { partOf, vaultEnding } from '../course-table.ts';
import { sumPoints } from '../grade.ts';
import {
  findFileState,
  findUnpassed,
  findUnwritten,
  findUnwrittenInSolution,
  type UnwrittenCall,
} from '../main-path.ts';
import { historyMarks, openStart, type StepStart } from '../step-start.ts';
import type { NamedStage, Student, Work } from './record.ts';
import { isGradeOf, type SavedGrade, standingOf } from './saved-grade.ts';
import { describeSkip, hasJustReturned, usesReference } from './skips.ts';
import type { StageFiles } from './stage-files.ts';
import { keepResult, listEdited, type MilestoneStanding, type Standing } from './standing.ts';

export interface StudentView {
  /** Returns the input of `findNextStep`. */
  statuses<Stage extends NamedStage>(stages: readonly Stage[]): Status<Stage>[];
  /** Returns the last grade. It does not count while its file is reset or deleted, and counts again after `undo`. */
  gradeOf(stage: NamedStage): SavedGrade | undefined;
  /** Returns the reached step of the file `text`. Default: the current file. */
  startOf(stage: NamedStage, text?: string): StepStart;
  checkOf(stage: NamedStage): FileCheck;
  /** Returns whether `files` have changed since, and the current files already have a grade. */
  isSuperseded(stage: NamedStage, files: StageFiles): boolean;
  describeFile(stage: NamedStage): FileFacts;
  /** Returns the calls of `notWritten` that count in the current files. */
  unwrittenOf(stage: NamedStage): UnwrittenCall[];
  usesReference(stage: NamedStage): boolean;
  hasJustReturned(stage: NamedStage): boolean;
  hasFinished(ending: string): boolean;
  countHints(key: string): number;
  /** Returns whether the student has opened `count` hints for any one mistake of the milestone. */
  hasOpenedHints(stage: NamedStage, milestone: string, count: number): boolean;
}

/** What the current tests of the main path say about exactly the current files. */
export type FileCheck = 'untouched' | 'ungraded' | 'failed' | 'passed';

export interface FileFacts {
  check: FileCheck;
  /** The `stageHash` of the current files. Undefined if the main file is missing. */
  filesHash: string | undefined;
  /** The functions that call `notWritten` in the graded file or, without a grade, in the current one. */
  unwritten: readonly string[];
  /** Whether a cluster runs the student's file. */
  runsOwnFile: boolean;
}

export interface Status<Stage extends NamedStage> extends Standing<Stage> {
  /** `passed` and `points` describe the last grade, which can belong to earlier files. */
  passed: boolean;
  graded: boolean;
  caughtUp: boolean;
  points: { earned: number; possible: number };
  milestones: (MilestoneStanding & Stage['milestones'][number])[];
  /** The encoded error, if the file does not load. Empty for the grade of an earlier release. */
  loadError?: string;
}

export function view({ grades, starts, skips, hints, endings }: Student, work: Work): StudentView {
  const startOf = (stage: NamedStage, text = work.filesOf(stage)?.text ?? ''): StepStart =>
    openStart(stage, work.stepsOf(stage), starts[stage.name], text);

  function gradeOf(stage: NamedStage): SavedGrade | undefined {
    const grade = grades[stage.name];
    if (grade?.hash === undefined) return grade;
    const { text = '', hash } = work.filesOf(stage) ?? {};
    if (grade.hash !== hash && work.editedAt(stage) === undefined) return undefined;
    if (grade.shown?.kind !== 'broken') return grade;
    // The student can ask for the report after its grade.
    return { ...grade, shown: { ...grade.shown, ...historyMarks(startOf(stage, text), grade.shown.id, text) } };
  }

  function checkOf(stage: NamedStage): FileCheck {
    const grade = grades[stage.name];
    if (work.editedAt(stage) === undefined) return 'untouched';
    if (!isGradeOf(grade, work.filesOf(stage)) || grade?.testsHash !== work.hashTests()) return 'ungraded';
    return findUnpassed(stage, (id) => grade?.milestones[id] === 'passed') ? 'failed' : 'passed';
  }

  const unwrittenOf = (stage: NamedStage): UnwrittenCall[] =>
    findUnwrittenInSolution(stage, work.solutionOf(stage), () => checkOf(stage) === 'passed');

  function describeFile(stage: NamedStage): FileFacts {
    const calls = unwrittenOf(stage);
    const grade = gradeOf(stage);
    return {
      check: checkOf(stage),
      filesHash: work.filesOf(stage)?.stageHash,
      unwritten:
        grade?.unwritten ?? (grade ? findUnwritten(stage, startOf(stage).latest) : calls).map(({ name }) => name),
      runsOwnFile: findFileState(calls, usesReference(skips[stage.name])) === 'yours',
    };
  }

  function statuses<Stage extends NamedStage>(stages: readonly Stage[]): Status<Stage>[] {
    const all = stages.map(
      (stage): Status<Stage> => ({
        ...describeGrade(stage, gradeOf(stage), checkOf(stage)),
        caughtUp: usesReference(skips[stage.name]),
        editedAt: work.editedAt(stage),
        closedEndings: endings
          .map(({ name }) => name)
          .filter((name) => name === stage.number || (name === vaultEnding && partOf(stage) === 'story')),
      }),
    );
    const [last] = listEdited(all);
    if (last?.caughtUp) Object.assign(last, describeSkip(skips[last.stage.name], work.filesOf(last.stage)));
    return all;
  }

  return {
    statuses,
    gradeOf,
    startOf,
    checkOf,
    isSuperseded: (stage, files) =>
      isGradeOf(grades[stage.name], work.filesOf(stage)) && !isGradeOf(grades[stage.name], files),
    describeFile,
    unwrittenOf,
    usesReference: ({ name }) => usesReference(skips[name]),
    hasJustReturned: (stage) => hasJustReturned(skips[stage.name], work.filesOf(stage)),
    hasFinished: (ending) => endings.some(({ name, how }) => name === ending && how === 'finish'),
    countHints: (key) => hints[key] ?? 0,
    hasOpenedHints: ({ name }, id, count) =>
      Object.entries(hints).some(([key, opened = 0]) => opened >= count && `${key}/`.startsWith(`${name}/${id}/`)),
  };
}

function describeGrade<Stage extends NamedStage>(
  stage: Stage,
  grade: SavedGrade | undefined,
  check: FileCheck,
): Omit<Status<Stage>, 'caughtUp'> {
  const milestones = stage.milestones.map((milestone) => ({ ...milestone, ...standingOf(grade, milestone.id) }));
  const passed = milestones.filter(({ state }) => state === 'passed');
  return {
    stage,
    milestones: grade && check === 'ungraded' ? milestones.map(keepResult) : milestones,
    points: { earned: sumPoints(passed), possible: sumPoints(milestones) },
    // A newer release can have more milestones than the saved grade.
    passed: grade?.passed === true && milestones.every(({ state, points }) => state === 'passed' || points === 0),
    graded: grade !== undefined,
    ...(grade?.doesNotLoad && { loadError: grade.problem?.message ?? '' }),
  };
}
