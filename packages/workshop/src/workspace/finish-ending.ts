/** Marks an ending as finished after its last command has succeeded, so that `status` continues with the next step. */
import { t } from '@weekend/messages/t';
import { isMainPartDone, isMainPathComplete, standingsIn, vaultEnding } from '../next-step.ts';
import { weekendCommand } from '../terminal/command-line.ts';
import { wrapText } from '../terminal/text.ts';
import { saveEnding } from './endings.ts';
import { readStageStatuses } from './stage-progress.ts';
import { type WorkspacePaths, workspacePaths } from './workspace-paths.ts';

/** The ending that each command finishes: the number of its stage, or Vault. */
export const endingsByCommand: Readonly<Record<string, string>> = {
  'try log-store': '06',
  'try snapshots': '07',
  'cluster scenario rolling-replacement': '08',
  'gossip scenario pause': '09',
  'try coordinates': '10',
  'cluster unseal': '11',
  'try scheduling': '12',
  'cluster scenario vault': vaultEnding,
};

/** Returns the lines to print. Does nothing before the main path has passed, because the reference has then run the command. */
export function finishEnding(command: string, at: WorkspacePaths = workspacePaths): string[] {
  const ending = endingsByCommand[command];
  if (ending === undefined) return [];
  const { all } = readStageStatuses(at);
  const isReached =
    ending === vaultEnding
      ? isMainPathComplete(all, 'story') && standingsIn('story', all).some(({ caughtUp }) => !caughtUp)
      : all.some((each) => each.stage.number === ending && isMainPartDone({ ...each, caughtUp: false }));
  if (!isReached || !saveEnding(at, ending)) return [];
  return [
    '',
    ...wrapText(
      t(ending === vaultEnding ? 'vault-finished' : 'ending-finished', { command: `${weekendCommand()} status` }),
    ),
  ];
}
