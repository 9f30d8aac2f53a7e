/** Turns through each of the mentor's talks on a projector of 1280×720. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { findCodeBlocks } from '@weekend/book/code-blocks';
import { readPage, type Page as Talk, talkPages } from '@weekend/book/pages';
import { renderTalk, splitSlides } from '@weekend/book/talk';
import type { BrowserContext, Page } from 'playwright-core';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { launch } from './browser.ts';
import { slideProblems } from './slide-problems.ts';

describe('a talk', { tags: ['browser'] }, () => {
  let context: BrowserContext;
  let folder: string;
  beforeAll(async () => {
    const browser = await launch();
    context = await browser.newContext({ viewport: { width: 1280, height: 720 } });
    folder = mkdtempSync(join(tmpdir(), 'weekend-talks-'));
    return async () => {
      await browser.close();
      rmSync(folder, { recursive: true });
    };
  });

  async function open(talk: Talk, owner: BrowserContext = context, text?: string): Promise<Page> {
    const file = join(folder, 'talk.html');
    writeFileSync(file, renderTalk(talk, text));
    const page = await owner.newPage();
    onTestFinished(() => page.close());
    await page.goto(pathToFileURL(file).href);
    await page.locator('.turning').waitFor();
    return page;
  }

  test.each(talkPages())('$source is readable, and hides its answers', async (talk) => {
    const page = await open(talk);
    for (const slide of splitSlides(readPage(talk))) {
      const [title] = slide.split('\n');
      const output = findCodeBlocks(slide).find((block) => block.output)?.output;
      const expectedOutputs = output && /^> /m.test(slide) ? ['?', output] : [output];
      for (const expected of expectedOutputs) {
        if (expected) expect((await page.locator('.now pre').last().innerText()).trim(), title).toBe(expected.trim());
        expect.soft(await slideProblems(page.locator('.now section[id]')), title).toEqual([]);
        await page.keyboard.press('ArrowRight');
      }
    }
    expect(await page.locator('.notes:visible').count()).toBe(0);
    if (splitSlides(readPage(talk)).every((slide) => slide.includes('<!--\n')))
      expect(await page.locator('.notes:empty').count()).toBe(0);
  });

  test('shows one slide at a time, also with a background', async () => {
    const page = await open(talkPages()[0] as Talk, context, '# A\n\n---\n\n![bg](../../../figures/talk.png)\n');
    expect(await page.locator('figure').isVisible()).toBe(false);
    await page.keyboard.press('ArrowRight');
    expect(await page.locator('figure').isVisible()).toBe(true);
  });

  test('has one heading of the first level in the main landmark, on the cover and on each slide', async () => {
    const talk = talkPages()[0] as Talk;
    const page = await open(talk, context, '# A\n\n---\n\n## B\n\n---\n\nNo title\n');
    for (const title of ['A', talk.title, talk.title]) {
      expect(await page.getByRole('main').getByRole('heading', { level: 1 }).allTextContents()).toEqual([title]);
      await page.keyboard.press('ArrowRight');
    }
  });

  test('turns in two windows together, and only one shows the notes', async () => {
    const talk = talkPages()[0] as Talk;
    const [projector, laptop] = [await open(talk), await open(talk)];
    for (const key of ['n', 'ArrowRight']) await laptop.keyboard.press(key);
    await projector.locator('#p2').waitFor();
    expect(await laptop.locator('#p2 .notes').isVisible()).toBe(true);
    expect(await projector.locator('#p2 .notes').isVisible()).toBe(false);
  });

  test('turns on a click, but not when the mouse makes or clears a selection', async () => {
    // All pages of a context share its clock.
    const page = await open(talkPages()[0] as Talk, await context.browser()?.newContext());
    await page.clock.install({ time: 0 });
    await page.clock.pauseAt(3_600_000);
    const title = page.locator('.now h1');
    const position = { x: 20, y: 40 };
    const expectSlide = async (id: string, hasSelection: boolean): Promise<void> => {
      await page.clock.runFor(1000);
      expect(await page.locator('.now').getAttribute('id')).toBe(id);
      expect(await page.evaluate(() => String(getSelection()) !== '')).toBe(hasSelection);
    };
    await title.dragTo(title, { sourcePosition: position, targetPosition: { x: 600, y: 40 } });
    await expectSlide('p1', true);
    await page.mouse.click(1270, 10);
    await expectSlide('p1', false);
    await title.dblclick({ position: { x: 300, y: 40 } });
    await expectSlide('p1', true);
    await page.keyboard.press('Home');
    await title.click();
    await expectSlide('p2', false);
    await page.mouse.dblclick(1270, 10);
    await expectSlide('p4', false);
  });

  test.each([
    ['text { font-size: 8px }', 'pixels'],
    ['text { font-size: 80px }', 'covers'],
    ['h2 { margin-top: 900px !important }', 'overflows'],
    ['.picture svg { max-height: 300px !important }', 'free space'],
  ])('with the style %s has a problem', async (content, problem) => {
    const page = await open(talkPages().find(({ source }) => source.endsWith('03-raft-log.md')) as Talk);
    await page.keyboard.press('ArrowRight');
    await page.addStyleTag({ content });
    expect(await slideProblems(page.locator('.now section'))).toContainEqual(expect.stringContaining(problem));
  });
});
