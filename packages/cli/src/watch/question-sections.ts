/** Formats a question, and its answer with the run of the student's file. */
import { findAnswerRun } from '@weekend/lessons/scenes';
import { t } from '@weekend/messages/t';
import { colorize, wrapText } from '@weekend/system/terminal/text';
import { choiceId } from '@weekend/workshop/steps';
import { pictureSection } from '../grade/scene-sections.ts';
import type { Section } from '../grade/sections.ts';
import { markdownLines } from '../status/step-lines.ts';
import type { AskedQuestion } from './questions.ts';
import type { Round } from './round.ts';

export function questionSections({ grade }: Round, question: AskedQuestion): Section[] {
  const { step, milestone, text, choices, answer, reason, choice } = question;
  const asked = [colorize('bold', t('question-title')), ...markdownLines(text)];
  const choiceLines = (number: number): string[] => wrapText(choices[number - 1] ?? '', `  ${number}  `);
  const passed = colorize('green', `✔ ${t('question-step-passed', { number: step })}`);
  if (!choice)
    return [{ kind: 'next', lines: [passed, '', ...asked, ...choices.flatMap((_, i) => choiceLines(i + 1))] }];

  const verdict = choice === answer ? t('question-right') : t('question-wrong', { choice });
  const lines = [
    ...asked,
    colorize('bold', verdict),
    ...choiceLines(answer).map((line) => colorize('green', line)),
    ...markdownLines(reason),
  ];
  const run = findAnswerRun(grade?.scenes, milestone, choiceId(question, answer));
  if (!run) return [{ kind: 'next', lines }];
  const picture = [colorize('bold', t('question-run')), ...pictureSection(run.picture).lines];
  return [
    { kind: 'next', lines },
    { kind: 'step', lines: picture },
  ];
}
