/** Tests the exported files of a run, and that the exported page works without a server. */

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { pagesOf } from '../server/dist.ts';
import { openBench } from './repository.ts';
import { visit } from './visit.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const longTimeout = { timeout: 300_000, tags: ['browser'] };

/** In this run, n1 becomes leader and receives a value with HTML, which must appear as text. */
const run = 'nodes=3&seed=7&net=quick&who=rrr&do=f1-0!0~q1-cat*%253Cb%253E!2s00&at=3k00';

test('exports a run as JSON, as a picture and as a page that works without a server', longTimeout, async (context) => {
  const bench = await openBench(await pagesOf(root, () => {}));
  context.onTestFinished(() => bench.close());
  const folder = mkdtempSync(join(tmpdir(), 'weekend-exports-'));
  context.onTestFinished(() => rmSync(folder, { recursive: true }));
  const { page, browser, origin, complaints } = await visit(context, bench.link);
  await page.goto(`${origin}/#/playground?${run}`);
  await page.locator('.node.leader').waitFor();
  await page.locator('.entry', { hasText: 'cat=<b>' }).first().waitFor();
  await page.getByRole('button', { name: 'Share', exact: true }).click();

  const saved = async (button: string): Promise<string> => {
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: button, exact: true }).click();
    const file = join(folder, (await download).suggestedFilename());
    await (await download).saveAs(file);
    return file;
  };

  const json = JSON.parse(readFileSync(await saved('Save JSON'), 'utf8'));
  expect(json.setup).toMatchObject({ seed: 7, network: 'quick' });
  expect(json.actions.map(({ kind }: { kind: string }) => kind)).toEqual(['fire', 'ask']);
  expect(json.states.n1).toMatchObject({ role: { kind: 'leader' }, currentTerm: 1 });
  expect(json.trace.length).toBeGreaterThan(10);

  const png = readFileSync(await saved('Save PNG'));
  expect(png.subarray(1, 4).toString()).toBe('PNG');
  const [width, height] = [png.readUInt32BE(16), png.readUInt32BE(20)];
  expect([width, height]).toEqual([1350, 900]);

  const file = await saved('Save as one HTML file');
  const html = readFileSync(file, 'utf8');
  expect(html.match(/<(script|link|iframe)|(src|href)="(?!data:)|url\((?!#)|@import/g)).toBeNull();
  const away = await browser.newContext({ offline: true });
  const reader = await away.newPage();
  const requests: string[] = [];
  reader.on('request', (request) => requests.push(request.url().slice(0, 60)));
  const address = pathToFileURL(file).href;
  await reader.goto(address);
  expect(requests.filter((url) => !url.startsWith('data:image/png') && url !== address.slice(0, 60))).toEqual([]);
  // Counts the colours, because a picture of a run has more colours than an empty picture.
  const colours = await reader.locator('img').evaluate((picture) => {
    const image = picture as HTMLImageElement;
    const canvas = Object.assign(document.createElement('canvas'), { width: 90, height: 90 });
    const pen = canvas.getContext('2d') as CanvasRenderingContext2D;
    pen.drawImage(image, 0, 0, 90, 90);
    const { data } = pen.getImageData(0, 0, 90, 90);
    return new Set(Array.from({ length: data.length / 4 }, (_, i) => data.slice(4 * i, 4 * i + 3).join())).size;
  });
  expect(colours).toBeGreaterThan(10);
  expect(await reader.locator('.lanes-event').count()).toBeGreaterThan(0);
  expect(await reader.locator('b:not(.lanes b)').count()).toBe(0);
  expect(JSON.parse((await reader.locator('#run').textContent()) ?? '')).toEqual(json);
  expect(await reader.locator('code').first().textContent()).toContain('do=f1-0!0~q1-cat');
  expect(complaints).toEqual([]);
});
