/** Runs `weekend why` without a harmful run: says what a rule prevents, and plays the scene of its step. */
import { describePrevented } from '@weekend/harm/purpose';
import { sceneOfStep } from '@weekend/harm/scenes';
import { language } from '@weekend/messages/language';
import { translateMilestone } from '@weekend/messages/milestones';
import { t } from '@weekend/messages/t';
import { type ExitCode, exitCodes } from '@weekend/workshop/exit-codes';
import { chooseFailure, type Grade, type Result } from '@weekend/workshop/grade';
import type { Stage } from '@weekend/workshop/stages';
import { stepOf } from '@weekend/workshop/steps';
import { readTask } from '@weekend/workshop/task';
import { print, printJson } from '@weekend/workshop/terminal/output';
import { colorize } from '@weekend/workshop/terminal/text';
import { sectionsOf } from '../grade/scene-sections.ts';
import { brokeRule, commandFor } from './offer.ts';
import { paragraph } from './story-lines.ts';

export function explainRules(stage: Stage, file: string, grade: Grade, { json }: { json?: boolean }): ExitCode {
  const first = chooseFailure(stage, grade.milestones);
  const failed = brokeRule(first?.failure) ? first : undefined;
  const shown = failed ? [failed] : grade.milestones;
  const ruleLines = ({ id, title }: Result): string[] => [
    ...paragraph(translateMilestone(stage.name, id, { title, rule: '' }).title, failed ? '✘ ' : '· ').map((line) =>
      colorize('bold', line),
    ),
    ...paragraph(describePrevented(stage.name, id, language()) ?? ''),
  ];
  if (json) {
    const rules = shown.map(({ id }) => ({ milestone: id, prevents: describePrevented(stage.name, id, 'en') }));
    printJson({ submission: grade.submission, milestone: failed?.id, mistake: failed?.failure?.mistake, rules });
  } else if (failed) {
    const scene = sceneOfStep(grade, stepOf(readTask(stage), failed.id)?.milestones ?? [], language());
    const sceneLines = sectionsOf(scene, true).flatMap(({ lines }) => (lines.length > 0 ? ['', ...lines] : []));
    const next = t('why-next', { command: commandFor('grade', stage, file) });
    print([...ruleLines(failed), ...sceneLines, '', `  ${next}`].join('\n'));
  } else print([...paragraph(t('why-rules'), ''), '', ...shown.flatMap(ruleLines)].join('\n'));
  return failed ? exitCodes.failed : exitCodes.passed;
}
