/** Tests which preferences the server stores, and what it writes into the page. */
import { expect, test } from 'vitest';
import { readPreferences } from './preferences.ts';
import { openDesk } from './testing/desk.ts';

const file = '.weekend/preferences.json';
const post = { method: 'POST' };

test('a change keeps the other preferences', async () => {
  const { askInside } = await openDesk({ [file]: '{"weekend-theme":"light","weekend-puzzle-a":"won"}' });
  await askInside('/api/preferences/weekend-theme/dark', post);
  expect((await askInside('/')).text).toContain('<html data-preferences="weekend-theme=dark&weekend-puzzle-a=won">');
});

test('stores the playground’s switch for the next start', async () => {
  const { askInside, root } = await openDesk();
  await askInside('/api/preferences/weekend-details/on', post);
  expect(readPreferences(root)).toEqual([['weekend-details', 'on']]);
});

test.for(['{"wee', 'null', '[1]', '{"weekend-theme":"<b>","weekend-language":1}'])('replaces %s', async (text) => {
  const { askInside, root } = await openDesk({ [file]: text });
  expect((await askInside('/')).text).toContain('<html>');
  await askInside('/api/preferences/weekend-puzzle-a/won', post);
  expect(readPreferences(root)).toEqual([['weekend-puzzle-a', 'won']]);
});

test.for(['weekend-key/secret', 'weekend-theme/%3Cb%3E'])('refuses %s', async (path) => {
  const { askInside } = await openDesk();
  expect((await askInside(`/api/preferences/${path}`, post)).status).toBe(404);
});

test('reports a file that cannot be written', async () => {
  const { askInside } = await openDesk({ [`${file}/child`]: '' });
  expect((await askInside('/api/preferences/weekend-theme/dark', post)).text).toContain('"ok":false');
});
