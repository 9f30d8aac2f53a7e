/**
 * Translates a grade for display. Stored grades and the output of `--json` stay English, so that programs can compare failures.
 */

import type { Grade, Result, Warning } from '@weekend/workshop/grade';
import { translateMilestone } from '@weekend/workshop/texts/milestones';
import { translate } from '@weekend/workshop/texts/translate';
import { explainResult } from './explain-failure.ts';
import { failureMessage, translateFailure } from './translate-failure.ts';

export { failureMessage };

export function translateGrade(grade: Grade): Grade {
  const { problem, note, milestones } = grade;
  return {
    ...grade,
    ...(problem !== undefined && { problem: translate(grade.encodedProblem ?? problem) }),
    ...(grade.warnings && {
      warnings: grade.warnings.map(translateWarning),
    }),
    ...(note !== undefined && { note: translate(grade.encodedNote ?? note) }),
    milestones: milestones.map((result) => translateResult(grade, result)),
  };
}

/** A stored grade can contain the advice of a rule that no longer exists. It keeps its English message. */
function translateWarning(warning: Warning): Warning {
  const message = translate(warning.encodedMessage);
  return message === warning.encodedMessage ? warning : { ...warning, message };
}

export function translateResult({ stage, milestones }: Pick<Grade, 'stage' | 'milestones'>, result: Result): Result {
  const { id, failure, notes } = result;
  const explanation = explainResult(stage, result, milestones);
  return {
    ...result,
    title: translateMilestone(stage, id, { title: result.title, rule: '' }).title,
    ...(failure && { failure: { ...translateFailure(stage, id, failure), ...(explanation && { explanation }) } }),
    ...(notes && { notes: notes.map((note) => ({ ...note, message: failureMessage(stage, note) })) }),
  };
}
