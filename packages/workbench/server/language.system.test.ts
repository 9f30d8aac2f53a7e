/** Tests that the page, its grades and the server's messages use the same language. */

import type { Language } from '@weekend/protocol/language';
import { expect, test } from 'vitest';
import { openDesk } from './testing/desk.ts';

const page = { 'pages/index.html': '<!doctype html><html lang="en"><title>The page</title></html>' };

function commandThatSpeaks(first: Language | undefined) {
  let now = first;
  return {
    language: () => now,
    speak: async (chosen: Language) => {
      now = chosen;
    },
  };
}

test('the page uses the language of the command', async () => {
  const { askInside } = await openDesk(page, commandThatSpeaks('ja'));
  expect((await askInside('/')).text).toContain('<html lang="ja" data-command="ja"');
});

test('if the command has no language, the page uses the browser’s language', async () => {
  const { askInside } = await openDesk(page, commandThatSpeaks(undefined));
  expect((await askInside('/')).text).toBe(page['pages/index.html']);
});

test('after the user has chosen a language, the server uses it too', async () => {
  const { askInside } = await openDesk(page, commandThatSpeaks('en'));
  const refusal = async () => (await askInside('/api/grade/nothing')).text;
  expect(await refusal()).toContain('the stage does not exist');
  expect((await askInside('/api/language/ja', { method: 'POST' })).status).toBe(200);
  expect(await refusal()).toContain('そのステージはありません');
});

test('refuses an unknown language and changes nothing', async () => {
  const { askInside } = await openDesk(page, commandThatSpeaks('ja'));
  expect((await askInside('/api/language/xx', { method: 'POST' })).status).toBe(404);
  expect((await askInside('/')).text).toContain('lang="ja"');
});
