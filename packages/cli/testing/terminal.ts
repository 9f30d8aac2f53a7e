/** Runs `weekend` in a real terminal. Needs tmux. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { onTestFinished } from 'vitest';
import type { Room } from '../src/grade/failure-lines.ts';

export interface Terminal {
  /** Returns the rows that are in view. */
  window(): string;
  /** Returns the rows that scrolling reaches, without those in view. */
  scrollback(): string;
  hasEnded(): boolean;
  press(key: string): void;
  resize(size: Room): void;
}

/** The window keeps its text after the command has ended. `folder` can be a copy of the repository. */
export function openTerminal(args: readonly string[], { columns, rows }: Room, folder = root): Terminal {
  // Hooks run in reverse order, so the socket's folder is deleted after the server has ended.
  const socket = join(temporaryFolder(), 'tmux');
  const tmux = (...words: string[]): string =>
    execFileSync('tmux', ['-u', '-f', '/dev/null', '-S', socket, ...words], { cwd: folder, encoding: 'utf8' });
  const command = [process.execPath, join(folder, 'packages/cli/bin/weekend.js'), ...args];
  tmux('new-session', '-d', '-x', `${columns}`, '-y', `${rows}`, ...command, ';', 'set', 'remain-on-exit', 'on');
  onTestFinished(() => void tmux('kill-server'));
  return {
    window: () => tmux('capture-pane', '-p'),
    scrollback: () => tmux('capture-pane', '-p', '-J', '-S', '-', '-E', '-1'),
    hasEnded: () => tmux('display', '-p', '#{pane_dead}').trim() === '1',
    press: (key) => void tmux('send-keys', key),
    resize: (size) => void tmux('resize-window', '-x', `${size.columns}`, '-y', `${size.rows}`),
  };
}
