/** Translates one failure of a grade. */
import { formatMistake, mistakeText } from '@weekend/grading/texts';
import { language } from '@weekend/messages/language';
import type { Failure } from '@weekend/workshop/grade';
import { milestoneHints, translateMilestone } from '@weekend/workshop/texts/milestones';
import { translate } from '@weekend/workshop/texts/translate';
import { problemText } from '../isolation/problem-text.ts';

/** `id` is the milestone's id. */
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
    hint: text?.hint ?? (isOfMilestone ? milestoneHints(stage, id)[0] : undefined) ?? translate(hint),
  };
}

/** Translates the message of a failure. A stored failure without ids stays in English. */
export function failureMessage(stage: string, failure: Pick<Failure, 'message'> & Partial<Failure>): string {
  const { handler, message, mistake, encoded } = failure;
  if (language() === 'en') return message;
  // Keeps only the handler's name, because the stub's instruction after it is in English.
  if (handler) return translate(problemText('not-written', { what: handler }));
  const text = mistake && mistakeText(stage, mistake, language());
  return text ? formatMistake(text, language()) : translate(encoded?.message ?? message);
}
