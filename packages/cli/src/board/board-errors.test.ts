/** Tests the errors that a student sees from boards of this release and of others. */
import { join } from '@weekend/progress-board/member';
import { afterEach, expect, test, vi } from 'vitest';
import { translateBoardError } from './board-errors.ts';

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
