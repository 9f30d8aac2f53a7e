/** Grades the student's own file for the workbench and saves the progress, as `weekend grade` does. */

import { language } from '@weekend/messages/language';
import { translateMilestone } from '@weekend/messages/milestones';
import { t } from '@weekend/messages/t';
import { translate } from '@weekend/messages/translate';
import { type GradeProgress, gradeSubmission } from '@weekend/runner/grade/grade-submission';
import { translateFailure } from '@weekend/runner/grade/translate-grade';
import type { GradeStep, WireGrade, WireResult } from '@weekend/workbench/server';
import type { Grade, Result } from '@weekend/workshop/grade';
import { findStage, type Stage, stubFile } from '@weekend/workshop/stages';
import { submissionFile } from '@weekend/workshop/submission-file';
import { recordGrade } from '@weekend/workshop/workspace/progress';
import { reportProgress } from '../board/report-progress.ts';
import { playgroundLink } from './playground-link.ts';

export async function gradeStudentFile(
  name: string,
  onStep: (step: GradeStep) => void,
  signal: AbortSignal,
): Promise<WireGrade> {
  const attempt = t('do-run', { command: 'grade' });
  const stage = findStage(name, attempt);
  const file = submissionFile(stubFile(stage), attempt);
  const grade = await gradeSubmission({
    stage,
    file,
    signal,
    onEvent: (progress) => forwardProgress(stage, progress, onStep),
  });
  // Does not save a cancelled grade.
  signal.throwIfAborted();
  const note = recordGrade(grade);
  void reportProgress(stage.name);
  const original = { ...grade, ...(note !== undefined && { note }) };
  const translated = toWireGrade(stage, original);
  originals.set(translated, { stage, original });
  return translated;
}

const originals = new WeakMap<WireGrade, { stage: Stage; original: Grade }>();

/** Returns a result of `gradeStudentFile` in the current language. */
export function translateGrade(grade: WireGrade): WireGrade {
  const known = originals.get(grade);
  return known ? toWireGrade(known.stage, known.original) : grade;
}

function toWireGrade(stage: Stage, grade: Grade): WireGrade {
  return {
    ...grade,
    ...(grade.problem !== undefined && { problem: translate(grade.encodedProblem ?? grade.problem) }),
    milestones: grade.milestones.map((result) => withLink(stage, result)),
  };
}

function forwardProgress(stage: Stage, progress: GradeProgress, onStep: (step: GradeStep) => void): undefined {
  switch (progress.kind) {
    case 'milestones':
      return;
    case 'compiled':
      if (progress.compiled.kind === 'errors')
        onStep({ kind: 'errors', errors: progress.compiled.errors.map(translate) });
      return;
    case 'result':
      onStep({ kind: 'result', result: withLink(stage, progress.result) });
      return;
    default:
      progress satisfies never;
  }
}

function withLink(stage: Stage, result: Result): WireResult {
  const { failure, ...publicResult } = result;
  const { title } = translateMilestone(stage.name, result.id, { title: result.title, rule: '' });
  const rest = { ...publicResult, title };
  if (!failure) return rest;
  const { kind, rule, message, story, replay, hint } = translateFailure(stage.name, result.id, failure);
  const link = playgroundLink(stage, result);
  return {
    ...rest,
    failure: {
      kind,
      rule,
      message,
      story,
      replay,
      hint,
      lines: failure.executed?.[0]?.lines ?? [],
      language: language(),
      ...(link && { link }),
    },
  };
}
