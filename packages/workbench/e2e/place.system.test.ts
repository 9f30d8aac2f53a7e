/** Tests that the pages keep the learner's place after a reload, Back and a restart, and what they say without the workbench. */
import { readFileSync } from 'node:fs';
import { checkpointFile, findStage } from '@weekend/workshop/stages';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { patience, startVisit, type Visit } from './visit.ts';
import { openWhole, type Whole } from './whole-repository.ts';

const waiting = { timeout: patience };
const afterStep = (step: number): string => readFileSync(checkpointFile(findStage('election', 'test'), step), 'utf8');
const forgetVote = (text: string): string => text.replace(/onRequestVote\([^{]*\{\n/, '$&    state.votedFor = null;\n');

describe('the learner’s place', { timeout: 300_000, tags: ['browser'] }, () => {
  let whole: Whole;
  let walk: Visit;
  let page: Page;
  beforeAll(async () => {
    whole = await openWhole();
    walk = await startVisit(whole.link);
    page = walk.page;
  }, 300_000);
  afterAll(async () => {
    await walk?.browser.close();
    await whole?.stop();
  });

  const open = (address: string, tab = page) => tab.goto(`${new URL(whole.link).origin}/#/${address}`);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  async function leaveAndGoBack(): Promise<void> {
    await page.getByRole('link', { name: 'Stages', exact: true }).dispatchEvent('click');
    await page.locator('.stage-lists').waitFor();
    await page.goBack();
  }
  async function save(text: string): Promise<void> {
    await Promise.all([page.locator('.spinner').waitFor(), whole.save('election', () => text)]);
    await page.locator('.spinner').waitFor({ state: 'detached' });
  }

  test('a broken earlier step has its report after a restart, and the repair shows the success of the open step', async () => {
    await open('grade/election/up-to-date-log');
    await page.locator('.cm-editor').waitFor();
    await save(afterStep(3));
    await save(forgetVote(afterStep(4)));
    await page.getByText('Your latest changes break step 3').waitFor();
    const report = await page.locator('.failure .sentence').textContent();

    await whole.interrupt();
    await whole.startAgain();
    await page.goto(whole.link);
    await page.getByRole('link', { name: /^Continue/ }).click();
    expect(await page.locator('.failure .sentence').textContent()).toBe(report);
    expect(await page.locator('.success').count()).toBe(0);

    await page.locator('.spinner').waitFor({ state: 'detached' });
    await save(afterStep(4));
    await page.locator('.success').waitFor();
    expect(page.url()).toMatch(/up-to-date-log$/);
  });

  test('on a phone, a wrong answer does not look right', async () => {
    await page.setViewportSize({ width: 375, height: 700 });
    await open('grade/election/majority');
    await save(afterStep(5));
    await page.getByRole('button', { name: /a question/ }).click();
    await page.locator('.question .choices button').first().click();
    const header = page.locator('.scene-place > header p', { hasText: 'The answer' });
    expect(await header.innerText()).toMatch(/^≠ Your prediction differs/);
    await page.setViewportSize({ width: 1280, height: 800 });
  });

  test('a run keeps what was done while it played, and its length', async () => {
    await open('playground?nodes=3&seed=7&who=rrr');
    await button('Play').click();
    await page.keyboard.press('k');
    const crashed = page.locator('.node.down[data-node=n1]');
    await crashed.waitFor();
    await button('Pause').waitFor();
    await page.reload();
    await crashed.waitFor();

    await button('Play').click();
    await page.keyboard.press('2');
    await page.keyboard.press('k');
    await expect.poll(() => page.locator('.node.down').count(), waiting).toBe(2);
    await leaveAndGoBack();
    await expect.poll(() => page.locator('.node.down').count(), waiting).toBe(2);

    await page.getByRole('switch').click();
    await page.locator('.timeline input').fill('0');
    const position = page.locator('.time-now span', { hasText: /event 0 of [1-9]/ });
    const before = await position.textContent();
    await page.reload();
    expect(await position.textContent()).toBe(before);
    expect(await page.locator('.action-mark').count()).toBe(2);
  });

  test('the simulated ending continues after a reload and after Back', async () => {
    const action = page.locator('.finish form [aria-disabled=false]');
    const status = page.locator('.finish .column > [role=status]');
    await open('finish/simulation');
    // Starts the nodes, writes, and kills the leader.
    for (let i = 0; i < 3; i++) await action.click();
    const before = [await action.textContent(), await status.textContent()];
    for (const comeBack of [() => page.reload(), leaveAndGoBack]) {
      await comeBack();
      expect([await action.textContent(), await status.textContent()]).toEqual(before);
    }
    await action.click();
    await status.and(page.locator('.good')).waitFor();
  });

  test.for([
    ['book/03-raft', 'html'],
    ['grade/election/newer-term?book=03-raft', '.step-column'],
  ] as const)('%s keeps the reading position, and a new visit begins at the top', async ([address, selector]) => {
    const text = page.locator('article.prose');
    const position = () => text.evaluate((article, name) => article.closest(name)?.scrollTop, selector);
    await open(address);
    await text.evaluate(async (article, name) => {
      const scrolled = new Promise((resolve) => addEventListener('scroll', resolve, true));
      article.closest(name)?.scrollTo(0, 3000);
      await scrolled;
    }, selector);

    await page.reload();
    await expect.poll(position, waiting).toBe(3000);
    await leaveAndGoBack();
    await expect.poll(position, waiting).toBe(3000);

    const title = await text.locator('h1').textContent();
    await open(address.replace('03-raft', '01-concurrency'));
    await text.locator('h1', { hasNotText: title ?? '' }).waitFor();
    expect(await position()).toBe(0);
    await page.goBack();
    await expect.poll(position, waiting).toBe(3000);
  });

  test('without the workbench, each page has one notice and no other error', async () => {
    const pages = {
      '': '.stage-lists',
      'grade/election': '.cm-editor',
      puzzle: '.puzzle',
      playground: '.node',
      finish: '.finish form [aria-disabled=false]',
      'finish/simulation': '.finish .node',
      cluster: '.start-form',
      book: 'article.prose',
    };
    const notice = 'The workbench does not respond. Start it again in the terminal, and open its new link.';
    async function expectNotice(tab: Page, address: string): Promise<void> {
      await tab.locator('.outage').waitFor();
      const locked = address.startsWith('grade') ? ' Until then, you cannot type in the editor.' : '';
      await expect.poll(() => tab.getByRole('alert').allInnerTexts(), waiting).toEqual([notice + locked]);
      expect(await tab.locator('main').innerText(), address).not.toMatch(/TypeError|fetch|Loading|Opening/);
    }
    for (const [address, loaded] of Object.entries(pages)) {
      await open(address);
      await page.locator(loaded).first().waitFor();
    }
    expect(await page.getByRole('alert').count()).toBe(0);
    // This tab has not loaded the files of the other pages.
    const fresh = await walk.context.newPage();
    await open('', fresh);
    await fresh.locator('.stage-lists').waitFor();

    await whole.interrupt();
    for (const tab of [fresh, page]) {
      await expectNotice(tab, 'the open page');
      for (const address of Object.keys(pages)) {
        const failed = tab === page ? tab.waitForEvent('requestfailed') : undefined;
        await open(address, tab);
        await failed;
        await expectNotice(tab, address);
      }
    }
  });
});
