/** Tests that a report reaches the board in the end, or that the student is warned. */
import { generateKeyPairSync } from 'node:crypto';
import { join } from 'node:path';
import { reportProgress } from '@weekend/progress-board/commands/report-progress';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { endBoardLogin, readBoardLogin, saveBoardLogin } from '@weekend/workshop/workspace/board-login';
import { afterEach, expect, test, vi } from 'vitest';
import { BoardReporter } from './board-reporter.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function joinBoard(): string {
  const file = join(temporaryFolder(), 'membership.json');
  const privateKey = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
  saveBoardLogin(
    { membership: { url: 'http://board.invalid', name: 'Aki', keys: { publicKey: '', privateKey } }, number: 0 },
    file,
  );
  return file;
}

test('a command that keeps running warns, and sends the report again until the board has it', async () => {
  const fetch = vi.fn().mockRejectedValue(new Error('lost'));
  vi.stubGlobal('fetch', fetch).useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const reporter = new BoardReporter();
  reporter.report(joinBoard());
  await expect.poll(() => reporter.warning).toContain('does not respond');
  expect(fetch).toHaveBeenCalledTimes(2);

  fetch.mockResolvedValue(Response.json({}));
  vi.advanceTimersByTime(10_000);
  await expect.poll(() => reporter.warning).toBeUndefined();
  expect(fetch).toHaveBeenCalledTimes(3);
  expect(vi.getTimerCount()).toBe(0);
});

test('a student who leaves during a report is not joined again', async () => {
  const file = joinBoard();
  vi.stubGlobal('fetch', async () => {
    endBoardLogin(file);
    throw new Error('lost');
  });
  await reportProgress(undefined, file);
  expect(readBoardLogin(file)).toBeUndefined();
});

test('a student whom the board does not know is told to join again', async () => {
  vi.stubGlobal('fetch', async () => Response.json({ refused: '', reason: { id: 'not-joined' } }, { status: 403 }));
  expect(await reportProgress(undefined, joinBoard())).toContain('Join again');
});
