/**
 * Translates a grade for display. Stored grades and the output of `--json` stay English, so that programs can compare failures.
 */

import { formatMistake, mistakeText } from '@weekend/grading/texts';
import { language } from '@weekend/messages/language';
import { milestoneHints, translateMilestone } from '@weekend/messages/milestones';
import { translate } from '@weekend/messages/translate';
import type { Failure, Grade } from '@weekend/workshop/grade';
import { problemText } from '../isolation/problem-text.ts';

export function translateGrade(grade: Grade): Grade {
  const { stage, problem, note, milestones } = grade;
  return {
    ...grade,
    ...(problem !== undefined && { problem: translate(grade.encodedProblem ?? problem) }),
    ...(note !== undefined && { note: translate(grade.encodedNote ?? note) }),
    milestones: milestones.map((result) => {
      const { id, title: english, failure } = result;
      const { title } = translateMilestone(stage, id, { title: english, rule: '' });
      return { ...result, title, ...(failure && { failure: translateFailure(stage, id, failure) }) };
    }),
  };
}

/** Translates one failure. `id` is the milestone's id. */
export function translateFailure(stage: string, id: string, failure: Failure): Failure {
  if (language() === 'en') return failure;
  const { kind, mistake, story, hint, rule: ownRule } = { ...failure, ...failure.encoded };
  const isOfMilestone = kind === 'broken' || kind === 'threw' || kind === 'not-written';
  const text = mistake && mistakeText(stage, mistake, language());
  const rule = text?.rule ?? translate(translateMilestone(stage, id, { title: '', rule: ownRule }).rule);
  return {
    ...failure,
    rule,
    message: failureMessage(stage, failure),
    story: story.map((line) => (line.startsWith('✘ ') ? `✘ ${rule}` : translate(line))),
    hint: text?.hint ?? (isOfMilestone ? milestoneHints(stage, id, hint)[0] : undefined) ?? translate(hint),
  };
}

/** Translates the message of a failure. A stored failure without ids stays in English. */
export function failureMessage(stage: string, failure: Pick<Failure, 'message'> & Partial<Failure>): string {
  const { kind, message, mistake, encoded } = failure;
  if (language() === 'en') return message;
  // Keeps only the handler's name, because the stub's instruction after it is in English.
  const what = kind === 'not-written' && /: (\w+)/.exec(message)?.[1];
  if (what) return translate(problemText('not-written', { what }));
  const text = mistake && mistakeText(stage, mistake, language());
  return text ? formatMistake(text, language()) : translate(encoded?.message ?? message);
}
