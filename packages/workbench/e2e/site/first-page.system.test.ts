/** Tests the first page of the static site. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, onTestFinished, test } from 'vitest';
import { launch } from '../browser.ts';
import { axeFinds, overflowingWidths } from '../visit.ts';
import { copySite } from './copy-site.ts';
import { file, visitSite } from './student.ts';

test('it is short and small, and shows the progress of an earlier release', { tags: ['browser'] }, async () => {
  const [site, browser] = [temporaryFolder(), await launch()];
  onTestFinished(() => browser.close());
  await copySite(site);
  const compressedBytes = (paths: readonly string[]): number =>
    paths.reduce((sum, path) => sum + gzipSync(readFileSync(join(site, path))).length, 0);

  const { server, page, requests } = await visitSite(browser, site);
  await page.goto(server.url);
  await page.getByRole('link', { name: 'Leader election 0 of' }).waitFor();
  await page.getByText('has survived').waitFor();
  const besideFilm = await page.locator('.hero > div, .home > :not(.hero)').allTextContents();
  expect(besideFilm.join('').split(/\s+/).length).toBeLessThan(140);
  expect(await page.locator('meta[property="og:description"]').getAttribute('content')).toContain('Raft');
  const paths = [...new Set(requests)].map((url) => url.slice(server.url.length) || 'index.html');
  expect(compressedBytes(paths)).toBeLessThan(150_000);
  expect(compressedBytes(globSync('**/*.*', { cwd: site }))).toBeLessThan(4_000_000);
  expect(await page.getByRole('link', { name: 'Cluster', exact: true }).count()).toBe(0);
  expect(await axeFinds({ page })).toEqual([]);
  expect(await overflowingWidths({ page })).toEqual([]);

  await page.evaluate((path) => {
    localStorage.setItem(`raft-weekend:${path}`, '// my work');
    localStorage.setItem(`raft-weekend-versions:${path}`, '[{"at":1,"text":"// my earlier work","points":5}]');
    localStorage.setItem('raft-weekend:progress/election/newer-term', 'passed');
  }, file);
  await page.reload();
  await page.getByRole('link', { name: 'Continue: 03' }).click();
  await page.getByText('step 2 of').waitFor();
  await page.locator('.cm-line', { hasText: '// my work' }).waitFor();
  for (const name of ['Files', 'Earlier versions']) await page.getByRole('button', { name }).click();
  await page.getByText('// my earlier work', { exact: true }).waitFor();
});
