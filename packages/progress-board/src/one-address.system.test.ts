/** Tests a room whose students all share one address. The clock of the rate limits moves only when a test moves it. */
// @module-tag isolated

import { once } from 'node:events';
import { request } from 'node:http';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import type { BoardLogin } from '@weekend/workshop/workspace/board-login';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createJoinProof, newKeys } from './identity.ts';
import { type BoardError, join, sendReport } from './member.ts';
import { openBoard } from './server.ts';

async function openRoom(): Promise<{ url: string; code: string }> {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const board = await openBoard({
    folder: temporaryFolder(),
    host: '127.0.0.1',
    port: 0,
    curriculum: [],
    language: 'en',
  });
  onTestFinished(() => board.close());
  return { url: `http://127.0.0.1:${board.port}`, code: board.code };
}

test('400 students join in one instant, and then each reports every 10 s', async () => {
  const { url, code } = await openRoom();
  const members: BoardLogin[] = [];
  while (members.length < 400) members.push(await join(url, code, 'Aki'));
  for (let number = 1; number <= 5; number++) {
    for (const member of members)
      await expect(sendReport(member, { number, passed: {} }, [60_000])).resolves.toBeUndefined();
    vi.advanceTimersByTime(10_000);
  }
});

test('400 students can be in the middle of joining, each with their own connection', async () => {
  const { url, code } = await openRoom();
  const { board } = (await (await fetch(`${url}/api/board`)).json()) as { board: string };
  const finishers: (() => Promise<number>)[] = [];
  while (finishers.length < 400) {
    const { publicKey } = newKeys();
    const body = JSON.stringify({ name: 'Aki', publicKey, proof: createJoinProof(code, board, 'Aki', publicKey) });
    const headers = { expect: '100-continue', 'content-length': body.length };
    const call = request(`${url}/api/join`, { method: 'POST', headers, agent: false });
    const response = once(call, 'response');
    await once(call, 'continue');
    finishers.push(async () => {
      call.end(body);
      return (await response)[0].statusCode;
    });
  }
  expect(await Promise.all(finishers.map((finish) => finish()))).toEqual(Array(400).fill(200));
});

test('an address has 60 wrong codes and then one per second, however many students join', async () => {
  const { url, code } = await openRoom();
  const wrong = 'AAAA-AAAA';
  const attempt = (typed: string): Promise<string | undefined> =>
    join(url, typed, 'Aki').then(
      () => 'joined',
      (error: BoardError) => error.reason?.id,
    );
  const member = await join(url, code, 'Bo');
  for (let i = 0; i < 60; i++) expect([await attempt(code), await attempt(wrong)]).toEqual(['joined', 'wrong-code']);
  expect([await attempt(wrong), await attempt(code)]).toEqual(['too-many-joins', 'too-many-joins']);
  await expect(sendReport(member, { number: 1, passed: {} })).resolves.toBeUndefined();
  vi.advanceTimersByTime(1_000);
  expect([await attempt(code), await attempt(wrong), await attempt(wrong)]).toEqual([
    'joined',
    'wrong-code',
    'too-many-joins',
  ]);
});
