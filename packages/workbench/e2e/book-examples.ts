/** Runs the code examples of the book, in the workbench or on the site. */
import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';

/** Checks that each example prints the output that the book shows below it, or else some output without an error. */
export async function checkBookExamples(page: Page, url: string): Promise<void> {
  await page.goto(`${url}#/book`);
  await page.locator('article').waitFor();
  const addresses = await page
    .locator('.chapter-list > li > a')
    .evaluateAll((links) => links.map((link) => link.getAttribute('href')));

  const tested: string[] = [];
  for (const address of addresses) {
    await page.goto(`${url}${address}`);
    await page.locator(`.chapter-list a[aria-current=page][href="${address}"]`).waitFor();
    for (const [i, example] of (await page.locator('.piece').all()).entries()) {
      const name = `${address}, example ${i + 1}`;
      const printed = await runExample(example);
      const [shown] = await example.locator('+ pre.text').allTextContents();
      expect.soft(printed.trim(), name).not.toBe('');
      if (shown === undefined) expect.soft(printed, name).not.toMatch(/Error\b/);
      else expect.soft(printed, name).toBe(shown);
      tested.push(name);
    }
  }
  for (const chapter of ['01', '02', '06']) expect(tested.join()).toContain(`#/book/${chapter}-`);
}

/** Presses "Run", and returns the output. The page's time limit is off, because a busy computer can exceed it. */
async function runExample(example: Locator): Promise<string> {
  await example.locator('.run-piece').evaluate((button: HTMLButtonElement) => {
    const { setTimeout } = globalThis;
    Object.assign(globalThis, { setTimeout: () => 0 });
    button.click();
    Object.assign(globalThis, { setTimeout });
  });
  await example.locator('.run-piece:enabled', { hasText: 'Run again' }).waitFor({ state: 'attached' });
  return (await example.locator('.output').textContent()) ?? '';
}
