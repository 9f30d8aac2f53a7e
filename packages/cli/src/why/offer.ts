/** The line of a failure that says what the broken rule is for, and offers `weekend why`. */
import { purposeOf } from '@weekend/lessons/purpose';
import { t } from '@weekend/messages/t';
import { isSameFile } from '@weekend/system/paths';
import { formatPath, weekendCommand } from '@weekend/system/terminal/command-line';
import { colorize } from '@weekend/system/terminal/text';
import type { Failure } from '@weekend/workshop/grade';
import { findOrigin } from '@weekend/workshop/hand-in/copies';
import { type Stage, stubFile } from '@weekend/workshop/stages';

/** Returns undefined for other stages than 03 to 05, if the code broke no rule or only threw an error, and if `why` has nothing to show. */
export function offerWhy(stage: Stage, file: string, milestone: string, failure: Failure): string | undefined {
  const purpose = failure.kind === 'broken' ? purposeOf(stage.name, milestone, failure.mistake) : undefined;
  // A harmless mistake has no run, and the text of its milestone fits only a mistake with the same purpose.
  if ((purpose === 'speed' || purpose === 'convention') && purpose !== purposeOf(stage.name, milestone))
    return undefined;
  return purpose && t(`why-offer-${purpose}`, { command: colorize('cyan', commandFor('why', stage, file)) });
}

export const brokeRule = (failure: Failure | undefined): boolean =>
  failure?.kind === 'broken' || failure?.kind === 'threw';

/** Returns the command for this file. For a copy, it names the hand-in, because the copy does not follow edits. */
export function commandFor(name: string, stage: Stage, file: string): string {
  const submission = isSameFile(file, stubFile(stage)) ? '' : ` --submission ${formatPath(findOrigin(file) ?? file)}`;
  return `${weekendCommand()} ${name} ${stage.name}${submission}`;
}
