/** Checks that a student who gives up a stage can finish the weekend. The site's tests call these checks. */
import { readFileSync } from 'node:fs';
import { checkpointFile, findStage } from '@weekend/workshop/stages';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { correct, passedWork, storedGrade, storeWork, terminalCommand, type, type Visitor } from './student.ts';

const replication = 'exercises/04-log-replication/log-replication.ts';

export async function checkSkippedStage(visitor: Visitor): Promise<void> {
  const { server, page } = visitor;
  const halfWritten = readFileSync(checkpointFile(findStage('log-replication'), 2), 'utf8');
  await storeWork(visitor, { ...passedWork('01', '02', '03', '05'), [replication]: halfWritten });
  await page.goto(`${server.url}#/finish`);
  await page.getByText(/reference solution for: [^,]*replication\./).waitFor();

  await page.goto(`${server.url}#/grade/log-replication/appends-what-is-new`);
  await openHints(page);
  await page.reload();
  await page.locator('li.hint').nth(2).waitFor();
  const otherTab = await visitor.context.newPage();
  await otherTab.goto(server.url);
  await otherTab.getByRole('link', { name: 'Continue: 04' }).waitFor();
  await page.getByRole('button', { name: 'Skip this stage and continue: Run your own cluster' }).click();
  await otherTab.getByRole('link', { name: 'Continue: Run your own cluster' }).waitFor();
  await otherTab.close();
  await finishWeekend(page);
  expect(await page.locator('.recap strong').allTextContents()).toEqual([
    'Your election.ts',
    'The reference solution’s log-replication.ts',
    'Your kv-store.ts',
  ]);
  expect(await page.evaluate((key) => localStorage.getItem(key), `raft-weekend:${replication}`)).toBe(halfWritten);
  // The ending runs the playground's model, which must not write its address on another page.
  expect(page.url()).toBe(`${server.url}#/finish`);

  await page.getByRole('link', { name: 'Run a real cluster' }).click();
  const commands = await page.locator('pre', { hasText: 'catch-up' }).textContent();
  expect(commands).toBe('npm start\nnpx weekend catch-up log-replication');

  // A student who finishes an earlier stage after the ending sees the heading only in a second run.
  await page.goto(`${server.url}#/finish`);
  await finishWeekend(page);

  await page.goto(`${server.url}#/grade/log-replication`);
  await type(page, '// another attempt');
  await page.getByRole('link', { name: 'Raft Weekend' }).click();
  await page.getByRole('link', { name: 'Continue: 04' }).waitFor();
}

export async function checkAllSkipped({ server, page }: Visitor): Promise<void> {
  await page.goto(`${server.url}#/grade/concurrency`);
  for (const next of ['02', '03', '04', '05']) {
    await giveUp(page, next);
    await page.locator('.stage-line', { hasText: `${next} ·` }).waitFor();
  }
  // A file that does not load has no hints, and no call of `notWritten`.
  await page.locator('.cm-content[aria-label$="kv-store.ts"]').waitFor();
  await type(page, 'def apply():');
  await page.keyboard.press('ControlOrMeta+s');
  await page.locator('button.link', { hasText: 'Skip this stage and continue: 09' }).click();
  // As in the terminal, a student without a file of their own has no ending to run.
  await page.locator('.stage-line', { hasText: '09 ·' }).waitFor();
  await page.goto(`${server.url}#/finish`);
  await finishWeekend(page);

  await page.goto(server.url);
  await page.getByRole('link', { name: 'Leader election skipped' }).click();
  await type(page, correct);
  await page.keyboard.press('ControlOrMeta+s');
  await page.waitForFunction(() => localStorage.getItem('raft-weekend:skipped/election') === '');
  await page.goto(server.url);
  await page.getByRole('link', { name: 'Continue: Run your own cluster' }).click();
  await page.getByText(/reference solution for: [^,]*replication, [^,]*store\./).waitFor();
}

export async function checkOptionalStep(visitor: Visitor): Promise<void> {
  const { server, page } = visitor;
  await storeWork(visitor, { ...passedWork('03', '04', '05'), 'grades/kv-store': storedGrade('05', ['indexes']) });
  await page.goto(`${server.url}#/grade/kv-store/indexes`);
  await openHints(page);
  await page.locator('.hints').getByRole('link', { name: 'Run your own cluster' }).click();
  await page.getByText('These five nodes run your code').waitFor();
}

async function openHints(page: Page): Promise<void> {
  for (let hint = 0; hint < 3; hint++) {
    expect(await page.getByRole('button', { name: 'Skip this stage' }).count()).toBe(0);
    const button = page.locator('.hints').getByRole('button', { name: 'hint' });
    await button.evaluate((element) => element.scrollIntoView({ block: 'end' }));
    await button.click();
    await page.locator('li.hint').nth(hint).waitFor();
  }
  expect(await page.locator('.step-column').textContent()).not.toMatch(terminalCommand);
}

async function giveUp(page: Page, next: string): Promise<void> {
  await openHints(page);
  await page.waitForFunction(
    () => (document.querySelector('.hints button')?.getBoundingClientRect().bottom ?? Infinity) <= innerHeight,
  );
  await page.locator('button:not(.link)', { hasText: `Skip this stage and continue: ${next}` }).click();
}

async function finishWeekend(page: Page): Promise<void> {
  for (const name of [/^Start the five/, /^Put/, /^Kill the leader/, /^Get/])
    await page.getByRole('button', { name }).click();
  await page.getByRole('heading', { name: 'You have finished the first weekend' }).waitFor();
  await page.locator('.live-ring:not(:has(.message-symbol))').waitFor();
  expect(await page.locator('main').textContent()).not.toMatch(terminalCommand);
}
