/** Checks that the board's report, `grade` and the stage's page name the step that `status` names. */

import { createReport, currentMilestone, hasNoFailingStep } from '@weekend/progress-board/commands/create-report';
import { nextStep } from '@weekend/workbench/grades/next-step';
import type { StageCard } from '@weekend/workbench/server';
import { hasLoadError } from '@weekend/workshop/grade';
import type { Course } from '@weekend/workshop/marks/course';
import { describeSaved } from '@weekend/workshop/progress/in-task';
import { stepOf } from '@weekend/workshop/steps';
import { goalOf, isEnding, stageToOpen } from '@weekend/workshop/student/next-step';
import { readTask } from '@weekend/workshop/task';
import { nextStepOf, readStageStatuses } from '@weekend/workshop/workspace/stage-progress';
import { viewStudent } from '@weekend/workshop/workspace/student-store';
import { expect } from 'vitest';
import { formatGrade } from '../src/grade/report.ts';
import type { RecordedStudent } from './recorded-student.ts';

const membership = { url: '', name: 'Aki', keys: { publicKey: '', privateKey: '' } };

export function expectSameStep(student: RecordedStudent, course: Course | undefined, cards: StageCard[]): void {
  const { at } = student;
  const all = readStageStatuses(at);
  const status = nextStepOf(all, { course });
  const saved = currentMilestone({ membership, number: 0 }, viewStudent(at), status, 1, all);
  const { on } = createReport(saved, all, 1, viewStudent(at));
  const shown = hasNoFailingStep(status, all) ? { ...status, failing: undefined } : status;
  const place = isEnding(shown) && !shown.failing ? shown.kind : goalOf(shown)?.milestone;
  expect([on?.stage, on?.milestone], 'board').toEqual([stageToOpen(shown)?.name, place]);
  if (status.kind !== 'milestone') return;

  const { stage, milestone } = status;
  const opened = cards.find((card) => card.stage === stage.name);
  expect(nextStep(cards, opened), 'page').toMatchObject({ stage: { stage: stage.name }, milestone });

  const grade = student.grade(stage);
  // The grade of a file that does not load names no step.
  if (hasLoadError(grade)) return;
  const progress = { before: milestone, next: nextStepOf(all, { course, graded: stage }) };
  const screen = formatGrade(grade, stage, at.studentFile(stage), false, progress);
  // While an earlier step is broken, the heading belongs to the failure below it.
  const { position, failed } = describeSaved(stage, viewStudent(at).gradeOf(stage));
  const named = position?.brokenStep && failed ? failed.id : milestone;
  expect(screen, 'grade').toContain(stepOf(readTask(stage), named)?.heading.slice(0, 20));
}
