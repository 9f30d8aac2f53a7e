/** Tests the screen of each stage and the first minute in the playground, with the real command. */
import { stages } from '@weekend/workshop/stages';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { stageNames } from '../run/index.ts';
import type { BookIndex, Chapter } from '../server/http-types.ts';
import { axeFinds, startVisit, type Visit } from './visit.ts';
import { openWhole, type Whole } from './whole-repository.ts';

describe('the workbench', { timeout: 300_000, tags: ['browser'] }, () => {
  let whole: Whole;
  let walk: Visit;
  beforeAll(async () => {
    whole = await openWhole();
    walk = await startVisit(whole.link);
  }, 300_000);
  afterAll(async () => {
    await walk?.browser.close();
    await whole?.stop();
  });

  test('guides through an election, a write and a killed leader', async () => {
    const { page, complaints } = walk;
    await page.getByRole('button', { name: 'Start', exact: true }).click();
    expect(await page.getByRole('combobox', { name: 'Code' }).inputValue()).toBe('reference');
    await page.locator('.speed input').fill('9');
    await page.getByRole('button', { name: 'Write a key' }).click();
    await page.getByRole('button', { name: 'Kill the leader' }).click();
    await page.getByRole('link', { name: 'Write this code yourself' }).waitFor();
    await page.locator('.node.follower').first().click();
    await page.getByRole('button', { name: /^Write to n/ }).click();
    await page.getByText('refused, because it is not the leader').waitFor();
    expect(await page.locator('.event-list').textContent()).not.toContain('client is down');
    expect(complaints).toEqual([]);
  });

  test('shows the task, the file and the pictures of each stage', async () => {
    const { page, origin } = walk;
    for (const { name } of stages) {
      // The pictures of stage 09 had this address in earlier releases.
      await page.goto(name === 'gossip' ? `${origin}/#/gossip` : `${origin}/#/grade/${name}`);
      await page.locator('.source h2', { hasText: `/${name}.ts` }).waitFor();
      await page.locator('.task .prose p').first().waitFor();
      if (stageNames.some((each) => each === name)) continue;
      await page.locator('figure[aria-busy=true]').first().waitFor({ state: 'detached' });
      expect(await page.locator('figure').count(), name).toBeGreaterThan(0);
      expect(await page.locator('figure .missing').allTextContents(), name).toEqual([]);
      expect.soft(await axeFinds(walk), name).toEqual([]);
    }
    expect(walk.complaints).toEqual([]);
  });

  test('has no dead link in the tasks and the book', async () => {
    const { page } = walk;
    const get = (path: string) => page.evaluate(async (url) => (await fetch(url)).json(), path);
    for (const language of ['en', 'ja']) {
      const { chapters }: BookIndex = await get(`/api/book/${language}`);
      const tasks: Chapter[] = await Promise.all(stages.map(({ name }) => get(`/api/task/${name}/${language}`)));
      const html = [...chapters, ...tasks].map((each) => each.html).join('');
      const find = (pattern: RegExp) => [...html.matchAll(pattern)].map(([, text = '']) => decodeURI(text));
      const targets = [
        ...stages.map(({ name }) => `#/grade/${name}`),
        ...[...chapters.map(({ id }) => id), ...find(/<h\d id="([^"]+)"/g)].map((id) => `#/book/${id}`),
      ];
      const links = find(/<a href="(?!https?:)([^"]*)"/g);
      expect(links).toContain('#/grade/election');
      expect(links.filter((link) => !targets.includes(link))).toEqual([]);
    }
  });
});
