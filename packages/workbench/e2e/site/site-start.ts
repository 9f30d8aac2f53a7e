/** Checks how the site starts: without scripts, and after it is published again. The site's tests call these checks. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { type, type Visitor } from './student.ts';

export async function checkRefusedScripts({ server, page }: Visitor): Promise<void> {
  const advice = page.getByText('sends .js files as text/javascript');
  await page.route('**/*.js', (route) => route.fulfill({ contentType: 'text/plain', body: '' }));
  await page.goto(server.url);
  await advice.waitFor();
  await page.unrouteAll();
  await page.reload();
  await advice.waitFor({ state: 'detached' });
}

export async function checkNewVersion({ server, context, page }: Visitor, site: string): Promise<void> {
  const offer = { name: 'Load the new version' };
  await page.goto(`${server.url}#/grade/election`);
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await type(page, '// my work');
  expect(await page.getByRole('button', offer).count()).toBe(0);

  changeFile(join(site, 'index.html'), '<body', '<body data-republished');
  changeFile(join(site, 'service-worker.js'), "version = '", "version = 'next-");
  await page.evaluate(() => dispatchEvent(new Event('focus')));
  await page.getByRole('button', { name: 'Later' }).click();
  server.close();
  const second = await context.newPage();
  await second.goto(server.url);
  expect(await second.locator('[data-republished]').count()).toBe(0);
  await second.getByRole('button', offer).click();
  await second.locator('[data-republished] .home').waitFor();
  await page.locator('[data-republished] .cm-line', { hasText: '// my work' }).waitFor();
}

/** Changes a file until the test ends. */
function changeFile(path: string, from: string, to: string): void {
  const text = readFileSync(path, 'utf8');
  onTestFinished(() => writeFileSync(path, text));
  writeFileSync(path, text.replace(from, to));
}
