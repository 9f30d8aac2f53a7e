/** Tests that files are compressed, and that browsers cache files with a hash in their name. */
import { expect, test } from 'vitest';
import { openDesk } from '../testing/desk.ts';

test('a file with a hash in its name is compressed and cached forever, but the page itself is not cached', async () => {
  const { askInside } = await openDesk();
  const asset = await askInside('/assets/app-1a2b.js', { headers: { 'accept-encoding': 'gzip, br' } });
  expect(asset.headers['content-encoding']).toBe('br');
  expect(asset.headers['cache-control']).toContain('immutable');
  expect(asset.text.length).toBeLessThan(200);
  const page = await askInside('/');
  expect([page.headers['content-encoding'], page.headers['cache-control']]).toEqual([undefined, 'no-cache']);
});

test('does not serve files that are not part of the pages', async () => {
  const { askInside } = await openDesk({ 'pages/.sources': 'x', 'pages/note.txt': 'x' });
  for (const path of ['/.sources', '/note.txt', '/assets']) expect((await askInside(path)).status, path).toBe(404);
});
