/** Tests that the texts of a picture show no markup, and that a caption appears only where it is true. */

import { globSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startVisit, type Visit } from './visit.ts';
import { openWhole, type Whole } from './whole-repository.ts';

describe('captions', { timeout: 300_000, tags: ['browser'] }, () => {
  let whole: Whole;
  let walk: Visit;
  beforeAll(async () => {
    whole = await openWhole();
    walk = await startVisit(whole.link);
    await walk.page.setViewportSize({ width: 1024, height: 650 });
  }, 300_000);
  afterAll(async () => {
    await walk?.browser.close();
    await whole?.stop();
  });

  /** Saves the reference with one mistake, and returns the picture of the failure. */
  async function showFailure(stage: string, milestone: string, right: string, wrong: string): Promise<Locator> {
    const { page, origin } = walk;
    await page.goto(`${origin}/#/grade/${stage}/${milestone}`);
    await page.locator(`.cm-content[aria-label$="/${stage}.ts"]`).waitFor();
    whole.save(stage, (reference) => reference.replaceAll(right, wrong));
    const picture = page.locator('.diagram-window');
    await picture.waitFor();
    await page.locator('.spinner').waitFor({ state: 'detached' });
    return picture;
  }

  test('the records of stage 06 show code as code, and a long list opens at its end', async () => {
    const picture = await showFailure('log-store', 'durable', 'sync: true', 'sync: false');
    expect(await picture.locator('.caller code').first().textContent()).toMatch(/^(open|save\(.*\))$/);
    expect(await picture.textContent()).not.toContain('`');
    expect(await picture.evaluate((box) => box.scrollTop)).toBeGreaterThan(0);
    expect(await walk.page.locator('.more-above').count()).toBe(1);
  });

  test('the verdict in a diagram has no backticks', async () => {
    const wrong = 'matchIndex: lastNew + 1';
    const picture = await showFailure('log-replication', 'appends-what-is-new', 'matchIndex: lastNew', wrong);
    expect(await picture.locator('.lanes-verdict').textContent()).toContain('the reply has matchIndex');
  });

  test('the plot of stage 10 opens at its top, and fits with its legend', async () => {
    const picture = await showFailure('coordinates', 'spring', 'x + (force *', 'x - (force *');
    await picture.locator('.points').waitFor();
    const measure = () => picture.evaluate((box) => [box.scrollTop, box.scrollHeight - box.clientHeight]);
    expect(await measure()).toEqual([0, 0]);
    expect(await walk.page.locator('.more-above').count()).toBe(0);
  });

  test('the playground announces mysteries only if it has some, which a starter has not', async () => {
    const { page, origin } = walk;
    async function readLineup(): Promise<string | null> {
      await page.getByRole('button', { name: 'Set up' }).click();
      await page.locator('.setup select').nth(1).selectOption('mixed');
      return page.locator('.lineup').textContent();
    }
    await page.goto(`${origin}/#/playground?nodes=3&seed=7&who=rrr`);
    expect(await readLineup()).toMatch(/Each mystery.*mystery 1/);

    await page.goto('about:blank');
    for (const folder of globSync(join(whole.root, 'solutions/*/mutants'))) rmSync(folder, { recursive: true });
    await page.goto(`${origin}/#/playground?nodes=3&seed=7&who=rrr`);
    expect(await readLineup()).not.toContain('mystery');
  });
});
