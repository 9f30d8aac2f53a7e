/** Functions for browser tests: opening a page, screenshots, and checks by axe. */
import { mkdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Browser, BrowserContext, Locator, Page } from 'playwright-core';
import type { TestContext } from 'vitest';
import { launch } from './browser.ts';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const pictures = join(import.meta.dirname, '../.results/pages');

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
  const browser = await launch();
  onTestFinished(() => browser.close());
  // Uses reduced motion, so that screenshots show no animation.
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

const widths = { 360: 780, 1280: 800, 1920: 1080 };

/** Takes a screenshot. Returns the widths at which the page is wider than the window. */
export async function pictured({ page }: Visit, name: string): Promise<string[]> {
  mkdirSync(pictures, { recursive: true });
  const tooWide: string[] = [];
  await page.screenshot({ path: join(pictures, `${name}.png`) });
  for (const [width, height] of Object.entries(widths)) {
    await page.setViewportSize({ width: Number(width), height });
    await page.evaluate(() => new Promise(requestAnimationFrame));
    const wide = await page.evaluate(() => document.documentElement.scrollWidth > document.documentElement.clientWidth);
    if (wide) tooWide.push(`${name}-${width}`);
  }
  await page.setViewportSize({ width: 1280, height: 800 });
  return tooWide;
}

/** Returns the share of dark pixels in a part of the page, from 0 to 1. It is high for a drawing without its style. */
export async function blackShare({ context }: Visit, part: Locator): Promise<number> {
  const picture = (await part.screenshot()).toString('base64');
  // Uses an empty page, because the workbench's pages restrict which pictures they load.
  const page = await context.newPage();
  const share = await page.evaluate(async (png) => {
    const image = new Image();
    image.src = `data:image/png;base64,${png}`;
    await image.decode();
    const canvas = new OffscreenCanvas(image.width, image.height);
    const brush = canvas.getContext('2d') as OffscreenCanvasRenderingContext2D;
    brush.drawImage(image, 0, 0);
    const { data } = brush.getImageData(0, 0, image.width, image.height);
    let black = 0;
    for (let at = 0; at < data.length; at += 4)
      if (Math.max(data[at] ?? 255, data[at + 1] ?? 255, data[at + 2] ?? 255) < 16) black++;
    return black / (data.length / 4);
  }, picture);
  await page.close();
  return share;
}

/** Returns the problems that axe finds in both themes, one sentence each. */
export async function axeFinds({ page }: Visit): Promise<string[]> {
  const found: string[] = [];
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe);
    const sentences = await page.evaluate(async () => {
      const { axe: run } = globalThis as unknown as { axe: typeof import('axe-core') };
      const { violations } = await run.run(document, {
        runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'],
      });
      return violations.map(({ id, help, nodes }) => `${id}: ${help} (${nodes.map(({ html }) => html).join(' ')})`);
    });
    found.push(...sentences.map((sentence) => `${colorScheme}: ${sentence}`));
  }
  await page.emulateMedia({ colorScheme: 'light' });
  return found;
}
