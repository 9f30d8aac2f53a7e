/** Runs `weekend join` and `weekend leave`, with which students start and stop sharing their progress. */

import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';
import { type ExitCode, exitCodes } from '@weekend/system/exit-codes';
import { weekendCommand } from '@weekend/system/terminal/command-line';
import { print } from '@weekend/system/terminal/output';
import { wrapText } from '@weekend/system/terminal/text';
import {
  endBoardLogin,
  identifyFolder,
  readBoardLogin,
  readFormerBoardLogin,
  type SavedBoardLogin,
  saveBoardLogin,
} from '@weekend/workshop/workspace/board-login';
import { BoardError, join, maxNameLength, parseInvitation, parseName } from '../member.ts';
import { translateBoardError } from './board-errors.ts';
import { reportProgress } from './report-progress.ts';

export async function joinBoard(text: string, { name }: { name: string }): Promise<ExitCode> {
  const invitation = parseInvitation(text);
  if (!invitation) throw new UserError(t('join-no-invitation', { text }));
  const { url, code } = invitation;
  const before = findOwnBoardLogin(name);
  try {
    const membership = await join(url, code, name, before?.membership.keys);
    saveBoardLogin({ number: 0, ...before, ...identifyFolder(), membership, saidThatItIsSilent: false });
  } catch (error) {
    if (!(error instanceof BoardError)) throw error;
    const { host } = new URL(url);
    if (error.reason?.id === 'no-response') throw new UserError(t('join-no-response', { host }));
    throw new UserError(t('join-refused', { host, name, why: translateBoardError(error), longest: maxNameLength }));
  }
  const warning = await reportProgress();
  print(wrapText(t('board-joined', { name, command: `${weekendCommand()} leave` })).join('\n'));
  if (warning) process.stderr.write(`${warning}\n`);
  return exitCodes.passed;
}

export function leaveBoard(): ExitCode {
  const wasMember = readBoardLogin() !== undefined;
  endBoardLogin();
  print(t(wasMember ? 'board-left' : 'board-none'));
  return exitCodes.passed;
}

/**
 * Returns the present or former membership if it belongs to the student who joins as `name`. In a copy of a classmate's
 * folder, the file has the classmate's name and keys.
 */
function findOwnBoardLogin(name: string): SavedBoardLogin | undefined {
  const isOwn = (saved: SavedBoardLogin | undefined): boolean =>
    saved?.folderId === identifyFolder().folderId ||
    saved?.membership?.name?.toLowerCase() === parseName(name)?.toLowerCase();
  return [readBoardLogin(), readFormerBoardLogin()].filter(Boolean).find(isOwn);
}
