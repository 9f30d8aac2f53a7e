/** Runs `weekend grade STAGE --as-test`, for an exercise's `test` script and its `graded.test.ts`. */
import { existsSync } from 'node:fs';
import { t } from '@weekend/messages/t';
import { type ExitCode, exitCodes } from '@weekend/system/exit-codes';
import { print, printJson } from '@weekend/system/terminal/output';
import type { Grade } from '@weekend/workshop/grade';
import { loadCourse } from '@weekend/workshop/marks/course';
import { findStage, stubFile } from '@weekend/workshop/stages';
import { type GradeOptions, grade, gradeStages } from '../grade/command.ts';
import { isStarted } from '../grade/course-mark.ts';
import { endingLines } from '../grade/ending.ts';
import { findTestFailure } from './find-test-failure.ts';
import { createStepReport } from './step-report.ts';

export function testExercise(names: readonly string[], options: GradeOptions): Promise<ExitCode> {
  const [name, ...others] = names;
  const { json, format, milestone, course } = options;
  // These arguments ask for points or a mark, so they keep the exit codes of `grade`.
  if (name === undefined || others.length > 0 || json || milestone || course) return grade(names, options);
  if (format === 'vitest') return runForVitest(name, options);
  return format === undefined ? runAsScript(name, options) : grade(names, options);
}

async function runAsScript(name: string, options: GradeOptions): Promise<ExitCode> {
  const graded = await gradeExercise(name, options);
  if (!graded) print(t('grade-not-started', { stages: name }));
  if (!graded || !findTestFailure(graded, await loadCourse())) return exitCodes.passed;

  const ending = endingLines([graded]);
  if (ending.length > 0) print(['', ...ending].join('\n'));
  return exitCodes.failed;
}

async function runForVitest(name: string, options: GradeOptions): Promise<ExitCode> {
  const graded = await gradeExercise(name, options);
  printJson(graded ? await createStepReport(graded, await loadCourse()) : { passed: [], remarks: '' });
  return exitCodes.passed;
}

/** Returns undefined if `--started` leaves out the stub. Throws if the student's file is deleted. */
async function gradeExercise(name: string, options: GradeOptions): Promise<Grade | undefined> {
  const attempt = t('do-run', { command: 'grade' });
  const stage = findStage(name, attempt);
  if (options.started && existsSync(stubFile(stage)) && !isStarted(stage)) return undefined;
  return (await gradeStages([stage], options, attempt))[0];
}
