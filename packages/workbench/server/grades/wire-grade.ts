/** Converts grades and messages for the pages, in the current language. Both backends use these functions. */
import { describeContractViolation } from '@weekend/grading/contract-violation';
import { language } from '@weekend/messages/language';
import { translateMilestone } from '@weekend/messages/milestones';
import { translate } from '@weekend/messages/translate';
import { ContractViolation } from '@weekend/protocol';
import type { GradeProgress } from '@weekend/runner/grade/grade-submission';
import { failureMessage, translateFailure } from '@weekend/runner/grade/translate-grade';
import type { Grade, Result } from '@weekend/workshop/grade';
import type { Stage } from '@weekend/workshop/stages';
import type { GradeStep } from '../backend.ts';
import type { WireGrade, WireResult } from '../http-types.ts';
import { playgroundLink } from './playground-link.ts';

export function toWireGrade(stage: Stage, grade: Grade): WireGrade {
  return {
    ...grade,
    ...(grade.problem !== undefined && { problem: translate(grade.encodedProblem ?? grade.problem) }),
    milestones: grade.milestones.map((result) => withLink(stage, result)),
  };
}

export function forwardProgress(stage: Stage, progress: GradeProgress, onStep: (step: GradeStep) => void): undefined {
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

/**
 * Translates a message of the playground. The playground runs the student's code in the browser, and sends only the English text of
 * the message.
 */
export function translateSentence(stage: string, sentence: string): string {
  const mistake = describeContractViolation(new ContractViolation(sentence))?.mistake;
  return mistake ? failureMessage(stage, { message: sentence, mistake }) : translate(sentence);
}
