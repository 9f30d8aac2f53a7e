/** Tests the errors that a student sees from boards of this release and of others. */

import { afterEach, expect, test, vi } from 'vitest';
import { join } from '../member.ts';
import { translateBoardError } from './board-errors.ts';
import { joinBoard } from './join.ts';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});

test.for<[object | undefined, string]>([
  [{ id: 'full', count: 500 }, '500 人'],
  [{ id: 'from-a-newer-release' }, 'the English text'],
  [undefined, 'the English text'],
])('the reason %j is shown with "%s"', async ([reason, expected]) => {
  vi.stubEnv('WEEKEND_LANG', 'ja');
  vi.stubGlobal('fetch', async () => Response.json({ refused: 'the English text', reason }, { status: 403 }));
  expect(await join('http://board.invalid', 'AAAA-AAAA', 'Aki').catch(translateBoardError)).toContain(expected);
});

const joinError = (): Promise<unknown> => joinBoard('board.invalid:4870/AAAA-AAAA', { name: 'Aki' }).catch(String);

test.for([
  ['en', /network.*firewall/, /code|name|Aki/],
  ['ja', /ネットワーク.*ファイアウォール/, /コード|名前|Aki/],
] as const)('in %s, join names only the network if the board does not respond', async ([language, named, unnamed]) => {
  vi.stubEnv('WEEKEND_LANG', language);
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('fetch failed')));
  const message = await joinError();
  expect(message).toMatch(named);
  expect(message).not.toMatch(unnamed);
});

test('join does not name the network if the board refuses the code', async () => {
  vi.stubGlobal('fetch', async () => Response.json({ refused: '', reason: { id: 'wrong-code' } }, { status: 403 }));
  const message = await joinError();
  expect(message).toContain('the code is wrong');
  expect(message).not.toContain('network');
});
