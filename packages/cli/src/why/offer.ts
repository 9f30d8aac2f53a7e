/** The line of a failure that says what the broken rule is for, and offers `weekend why`. */
import { purposeOf } from '@weekend/lessons/purpose';
import { t } from '@weekend/messages/t';
import type { Failure } from '@weekend/workshop/grade';
import { isSameFile } from '@weekend/workshop/paths';
import { type Stage, stubFile } from '@weekend/workshop/stages';
import { formatPath, weekendCommand } from '@weekend/workshop/terminal/command-line';
import { colorize } from '@weekend/workshop/terminal/text';

/** Returns undefined for other stages than 03 to 05, and if the code broke no rule or only threw an error. */
export function offerWhy(stage: Stage, file: string, milestone: string, failure: Failure): string | undefined {
  const purpose = failure.kind === 'broken' ? purposeOf(stage.name, milestone, failure.mistake) : undefined;
  return purpose && t(`why-offer-${purpose}`, { command: colorize('cyan', commandFor('why', stage, file)) });
}

export const brokeRule = (failure: Failure | undefined): boolean =>
  failure?.kind === 'broken' || failure?.kind === 'threw';

export function commandFor(name: string, stage: Stage, file: string): string {
  const submission = isSameFile(file, stubFile(stage)) ? '' : ` --submission ${formatPath(file)}`;
  return `${weekendCommand()} ${name} ${stage.name}${submission}`;
}
