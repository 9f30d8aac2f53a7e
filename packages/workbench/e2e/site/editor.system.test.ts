/** Tests the site's editor and the code's output on a laptop's screen. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { launch } from '../browser.ts';
import { checkCalls, checkCallsWithoutEvents, checkScrolling } from '../follow-calls.ts';
import { axeFinds } from '../visit.ts';
import { copySite } from './copy-site.ts';
import { correct, storedText, type, visitSite } from './student.ts';

const timeout = 400_000;
let site: string;
let browser: Browser;

beforeAll(async () => {
  site = mkdtempSync(join(tmpdir(), 'weekend-site-'));
  browser = await launch();
  await copySite(site);
}, timeout);

afterAll(async () => {
  rmSync(site, { recursive: true, force: true });
  await browser.close();
});

test('the output takes no room from the editor, and belongs to the selected event', {
  timeout,
  tags: ['browser'],
}, async () => {
  const { page, server } = await visitSite(browser, site);
  async function grade(line: string): Promise<void> {
    const wrong = correct.replace('state.role.votes.length > nodes / 2', 'state.role.votes.length >= nodes');
    await type(page, wrong.replace('state.currentTerm += 1;', `$& ${line}`));
    await Promise.all([page.locator('.spinner').waitFor(), page.keyboard.press('ControlOrMeta+s')]);
    await page.locator('.spinner').waitFor({ state: 'detached' });
  }
  const editorHeight = async (): Promise<number | undefined> => (await page.locator('.editor').boundingBox())?.height;
  const button = page.getByRole('button', { name: 'Output' });
  const output = page.getByRole('region', { name: 'Output' });
  await page.goto(`${server.url}#/grade/election/majority`);
  await grade('');
  await page.locator('.lanes-deciding').waitFor();
  const height = await editorHeight();
  expect(await button.count()).toBe(0);

  await grade('console.log("timer fired");');
  await button.click();
  await page.locator('.output-view .lanes-deciding').click();
  await output.getByText('The selected event printed nothing.').waitFor();
  expect(await editorHeight()).toBe(height);
  await page.locator('.output-view [data-event]', { hasText: 'vote request' }).first().click();
  await output.filter({ hasText: 'In the selected event:timer fired' }).waitFor();
  expect(await axeFinds({ page })).toEqual([]);

  await grade('console.dir({ a: { b: { c: { d: 4711 } } } }, { depth: null });');
  expect(await output.filter({ hasText: '4711' }).textContent()).not.toContain('depth');
});

test('a low window folds the film, a paste is indented, and typing closes a tooltip', {
  timeout,
  tags: ['browser'],
}, async () => {
  const { page, server } = await visitSite(browser, site);
  // A laptop at 150 % zoom.
  await page.setViewportSize({ width: 911, height: 512 });
  await page.goto(`${server.url}#/grade/election`);
  await page.getByRole('button', { name: 'Picture', expanded: false }).click();
  const zoom = await page.locator('.film-picture').evaluate((picture) => Number(getComputedStyle(picture).zoom));
  expect(zoom).toBeGreaterThanOrEqual(0.7);
  expect(await page.locator('.film').evaluate((film) => film.scrollHeight - film.clientHeight)).toBeLessThanOrEqual(1);

  await type(page, 'export function count() {\n  \n}');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('End');
  await page.locator('.cm-content').evaluate((editor) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', 'const a = 1;\nreturn a;');
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  });
  expect(await storedText(page)).toBe('export function count() {\n  const a = 1;\n  return a;\n}');

  await page.locator('.cm-content').getByText('count', { exact: true }).hover();
  const tooltip = page.locator('.cm-tooltip-hover');
  await tooltip.waitFor();
  await page.keyboard.type(' ');
  await tooltip.waitFor({ state: 'detached' });
});

test('the editor shows each call of a failure with its values', { timeout, tags: ['browser'] }, async () => {
  const { page, server } = await visitSite(browser, site);
  await checkCalls(page, server.url);
  await checkScrolling(page, server.url);
  await checkCallsWithoutEvents(page, server.url);
});
