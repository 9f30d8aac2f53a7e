/** Opens the site in a real browser and checks that navigation and search work without errors. Skipped without a browser. */
import type { Server } from 'node:http';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findChromium } from '../chromium.ts';
import { languages } from '../languages.ts';
import { pages } from '../pages.ts';
import { serve } from './built.ts';

const longTimeout = { timeout: 300_000, tags: ['browser'] };
const program = findChromium();

/** A search term, and the page that the search must find. */
const searches = { en: ['split vote', '03-raft'], ja: ['票割れ', '03-raft'] } as const;
const availableLanguages = languages.filter((language) => pages().some((page) => page.language === language));

/** All tests use the same built site, because VitePress cannot build two sites at the same time. */
export const browserSuite = (folder: () => string) =>
  describe('in a browser', longTimeout, () => {
    let server: Server;
    let url = '';
    let browser: Browser;
    const errors: string[] = [];

    beforeAll(async () => {
      ({ server, url } = await serve(folder()));
      const args = ['--no-sandbox', '--disable-gpu', '--disable-background-networking'];
      browser = await chromium.launch({ executablePath: program as string, args });
    }, longTimeout.timeout);

    afterAll(async () => {
      await browser?.close();
      server?.close();
    }, longTimeout.timeout);

    const open = async (path: string): Promise<Page> => {
      const page = await browser.newPage();
      page.on('pageerror', ({ message }) => errors.push(message));
      page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
      await page.goto(url + path);
      return page;
    };

    test.each(availableLanguages)(
      'a reader of %s can turn the page, search, and open the section that was found',
      async (language) => {
        const page = await open(`${language}/index.html`);
        await page.locator('.VPSidebar a[href*="/01-concurrency"]').first().click();
        await page.waitForURL(/01-concurrency/);
        await page.locator('.vp-doc h1').waitFor();

        const [query, expectedPath] = searches[language];
        await page.keyboard.press('Control+k');
        await page.locator('.VPLocalSearchBox input').fill(query);
        const result = page.locator(`.VPLocalSearchBox a[href*="${expectedPath}"]`).first();
        await result.click();
        await page.waitForURL(new RegExp(expectedPath));
        expect(page.url().startsWith(url)).toBe(true);
        expect(errors).toEqual([]);
        await page.close();
      },
    );

    test('the start page redirects to a language', async () => {
      const page = await open('');
      await page.waitForURL(/\/some\/where\/(en|ja)\/index\.html/);
      expect(await page.locator('h1').textContent()).toMatch(/^0 /);
      await page.close();
    });

    test('slides can be turned with the keyboard', async () => {
      const page = await open('slides/en/03-raft.html');
      await page.keyboard.press('ArrowRight');
      expect(await page.locator('.page.now h2').textContent()).toBe('Three parts');
      await page.keyboard.press('n');
      expect(await page.locator('.page.now .notes').isVisible()).toBe(true);
      expect(errors).toEqual([]);
      await page.close();
    });
  });
