/** Tests what a reader of the book sees beside the editor, and after leaving a chapter or returning to it. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { BookIndex } from '../server/http-types.ts';
import { visit } from './visit.ts';
import { openWhole, type Whole } from './whole-repository.ts';

describe('the book', { timeout: 300_000, tags: ['browser'] }, () => {
  let whole: Whole;
  beforeAll(async () => {
    whole = await openWhole();
  }, 300_000);
  afterAll(() => whole?.stop());

  test('each drawing has readable labels beside the editor, and scrolls at most a little', async (context) => {
    const { page, origin } = await visit(context, whole.link);
    const { chapters }: BookIndex = await page.evaluate(async () => (await fetch('/api/book/en')).json());
    const illustrated = chapters.filter(({ html }) => html.includes('class="drawing"'));
    expect(illustrated.map(({ id }) => id)).toContain('03-raft');

    for (const { id } of illustrated) {
      await page.goto(`${origin}/#/grade/election/newer-term?book=${id}`);
      const drawings = page.locator(`.step-column article:has([id^="${id}/"]) .drawing`);
      await drawings.first().waitFor();
      for (const [i, drawing] of (await drawings.all()).entries()) {
        const { labelSize, relativeWidth } = await drawing.evaluate(measureDrawing);
        expect.soft(labelSize, `${id}, drawing ${i + 1}`).toBeGreaterThanOrEqual(8);
        expect.soft(relativeWidth, `${id}, drawing ${i + 1}`).toBeLessThan(1.2);
      }
    }
  });

  test('a chapter keeps its buttons and its position when a second visit loads the book again', async (context) => {
    const { page, origin } = await visit(context, whole.link);
    await page.goto(`${origin}/#/book/01-concurrency`);
    await page.locator('.run-piece').first().waitFor();
    await page.goto(`${origin}/#/`);
    await page.locator('.home').waitFor();

    const requested = Promise.withResolvers<void>();
    const scrolled = Promise.withResolvers<void>();
    await page.route('**/api/book/*', async (route) => {
      requested.resolve();
      const book: BookIndex = await (await route.fetch()).json();
      await scrolled.promise;
      // The titles in the menu show when the page has received this response.
      await route.fulfill({
        json: { ...book, chapters: book.chapters.map((each) => ({ ...each, title: 'Reloaded' })) },
      });
    });
    await page.goBack();
    await requested.promise;
    await page.locator('.run-piece').last().scrollIntoViewIfNeeded();
    scrolled.resolve();
    await page.locator('.chapter-list a', { hasText: 'Reloaded' }).first().waitFor();
    // Preact runs its effects after the next frame.
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));

    expect.soft(await page.locator('.run-piece').count()).toBe(await page.locator('.piece').count());
    expect.soft(await page.evaluate(() => scrollY)).toBeGreaterThan(0);
  });

  test('an example has no timeout after the reader has left its chapter', async (context) => {
    const { page, origin } = await visit(context, whole.link);
    await page.goto(`${origin}/#/book/01-concurrency`);
    const button = page.locator('.run-piece').first();
    const wasCleared = await button.evaluate(async (run: HTMLButtonElement) => {
      const { setTimeout, clearTimeout, Worker } = globalThis;
      const exampleTimer = -1;
      const terminated = Promise.withResolvers<void>();
      const endlessWorker = class extends EventTarget {
        postMessage(): void {}
        terminate = terminated.resolve;
      };
      Object.assign(globalThis, { setTimeout: () => exampleTimer, Worker: endlessWorker });
      run.click();

      const cleared: (number | undefined)[] = [];
      const recordingClear = (timer?: number): void => {
        cleared.push(timer);
        clearTimeout(timer);
      };
      Object.assign(globalThis, { setTimeout, Worker, clearTimeout: recordingClear });
      location.hash = '#/';
      await terminated.promise;
      Object.assign(globalThis, { clearTimeout });
      return cleared.includes(exampleTimer);
    });
    expect(wasCleared).toBe(true);
  });
});

function measureDrawing(drawing: Element): { labelSize: number; relativeWidth: number } {
  const sizes = [...drawing.querySelectorAll('text')].map(
    (text) => Number.parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.a ?? 0),
  );
  return { labelSize: Math.min(...sizes), relativeWidth: drawing.scrollWidth / drawing.clientWidth };
}
