/** Functions for browser tests: opening a page, checks of its layout, and checks by axe. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Browser, BrowserContext, Locator, Page } from 'playwright-core';
import type { TestContext } from 'vitest';
import { launch } from './browser.ts';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** The timeout for a page on a busy computer in milliseconds. */
export const patience = 120_000;

export interface Visit {
  page: Page;
  context: BrowserContext;
  browser: Browser;
  origin: string;
  /** The errors in the browser's console, for example refused styles. */
  complaints: string[];
}

export async function visit({ onTestFinished }: TestContext, link: string): Promise<Visit> {
  const walk = await startVisit(link);
  onTestFinished(() => walk.browser.close());
  return walk;
}

/** Opens the link in a new browser, which several tests can share. The caller closes it. */
export async function startVisit(link: string): Promise<Visit> {
  const browser = await launch();
  // Uses reduced motion, because drawing animations without a graphics card is slow.
  const context = await browser.newContext({
    viewport: { width: 1280, height: 800 },
    colorScheme: 'light',
    reducedMotion: 'reduce',
  });
  context.setDefaultTimeout(patience);
  const page = await context.newPage();
  const complaints: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error') complaints.push(message.text());
  });
  page.on('pageerror', (error) => complaints.push(error.message));
  await page.goto(link);
  return { page, context, browser, origin: new URL(link).origin, complaints };
}

/** The last size is the default one. */
const sizes = [
  { width: 360, height: 780 },
  { width: 1920, height: 1080 },
  { width: 1280, height: 800 },
];

/** Returns the widths at which the page, or the left column of a stage, is wider than its space. */
export async function overflowingWidths({ page }: Pick<Visit, 'page'>): Promise<number[]> {
  const tooWide: number[] = [];
  for (const size of sizes) {
    await page.setViewportSize(size);
    await page.evaluate(() => new Promise(requestAnimationFrame));
    const wide = await page.evaluate(() =>
      [...document.querySelectorAll('html, .step-column')].some((each) => each.scrollWidth > each.clientWidth),
    );
    if (wide) tooWide.push(size.width);
  }
  return tooWide;
}

/** Returns the share of dark pixels in a part of the page, from 0 to 1. It is high for a drawing without its style. */
export async function blackShare({ page }: Visit, part: Locator): Promise<number> {
  const picture = (await part.screenshot()).toString('base64');
  return page.evaluate(async (png) => {
    const image = await createImageBitmap(new Blob([Uint8Array.from(atob(png), (byte) => byte.charCodeAt(0))]));
    const canvas = new OffscreenCanvas(image.width, image.height);
    const brush = canvas.getContext('2d') as OffscreenCanvasRenderingContext2D;
    brush.drawImage(image, 0, 0);
    const { data } = brush.getImageData(0, 0, image.width, image.height);
    let black = 0;
    for (let at = 0; at < data.length; at += 4)
      if (Math.max(data[at] ?? 255, data[at + 1] ?? 255, data[at + 2] ?? 255) < 16) black++;
    return black / (data.length / 4);
  }, picture);
}

/** The themes differ only in their colours, so the dark one needs only the rules for colours. */
const axeRules = {
  dark: ['color-contrast', 'link-in-text-block'],
  light: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'],
};

/** Returns the problems that axe finds in both themes, one sentence each. */
export async function axeFinds({ page }: Pick<Visit, 'page'>): Promise<string[]> {
  const found: string[] = [];
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(`${axe};undefined`);
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await page.locator(`html[data-theme=${colorScheme}]`).waitFor();
    const sentences = await page.evaluate(async (runOnly) => {
      const { axe: run } = globalThis as unknown as { axe: typeof import('axe-core') };
      const { violations } = await run.run(document, { runOnly, resultTypes: ['violations'], selectors: false });
      return violations.map(({ id, help, nodes }) => `${id}: ${help} (${nodes.map(({ html }) => html).join(' ')})`);
    }, axeRules[colorScheme]);
    found.push(...sentences.map((sentence) => `${colorScheme}: ${sentence}`));
  }
  return found;
}
