/** Follows a failure call by call. The workbench and the site share these checks. */
import { readFileSync } from 'node:fs';
import { checkpointFile, findStage } from '@weekend/workshop/stages';
import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { type } from './site/student.ts';
import { axeFinds, patience } from './visit.ts';

const checkpoint = (stage: string, step: number): string =>
  readFileSync(checkpointFile(findStage(stage), step), 'utf8');

const forgetsVote = checkpoint('election', 3).replace(
  /onRequestVote\([^{]*\{\n/,
  `$&    const note = \`<b>  \${from}\${'x'.repeat(150)}\`; // ${'A long line. '.repeat(20)}
    for (let tries = 0; tries < 9; tries++) {
      const twice = tries * 2;
      if (note && tries === 4) state.votedFor = null;
    }\n`,
);

async function gradeText(page: Page, url: string, step: string, text: string): Promise<void> {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`${url}#/grade/${step}`);
  await page.locator(`.cm-content[aria-label$="/${step.split('/')[0]}.ts"]`).waitFor();
  await type(page, text);
  await Promise.all([page.locator('.spinner').waitFor(), page.keyboard.press('ControlOrMeta+s')]);
  await page.locator('.spinner').waitFor({ state: 'detached' });
}

const valuesOf = (page: Page, code: string) => page.locator(`.cm-line:has-text("${code}") + .line-values`);

export async function checkCalls(page: Page, url: string): Promise<void> {
  await gradeText(page, url, 'election/one-vote-a-term', forgetsVote);
  const bar = page.locator('.call-bar');
  const chosen = bar.locator('option:checked');
  const note = valuesOf(page, 'const note');
  await bar.getByText(/^These lines ran in one call of onRequestVote at n1/).waitFor();
  expect(await page.locator('.line-values').count()).toBeLessThanOrEqual(4);

  await page.locator('.scene-place').getByRole('radio', { checked: true }).press('ArrowUp');
  await note.filter({ hasText: 'n2xxx' }).waitFor();
  expect(await note.innerText()).toContain('"<b>  n2x');
  const passes = valuesOf(page, 'const twice');
  const readPasses = async () => (await passes.innerText()).match(/(?<=twice = )\d+/g)?.join();
  expect(await readPasses()).toBe('0,2,8,14,16');
  expect(await valuesOf(page, 'let tries').innerText()).toMatch(/tries = 8.*tries = 9/s);
  await passes.getByText('2 more').first().click();
  expect(await readPasses()).toBe('0,2,4,6,8,14,16');

  await bar.getByRole('combobox').selectOption({ index: (await bar.locator('option').count()) - 1 });
  await note.filter({ hasText: 'n3xxx' }).waitFor();
  await page.locator('.lanes-deciding.lanes-selected').waitFor();
  expect(await readPasses()).toBe('0,2,4,6,8,14,16');
  expect(await bar.locator('.call-event').innerText()).toMatch(/^Event 6: .*n3/);
  const count = await bar.locator('option').count();
  for (let number = count; number > 0; number--) {
    await chosen.filter({ hasText: `Call ${number} of ${count}:` }).waitFor({ state: 'attached' });
    await bar.getByRole('button', { name: number > 1 ? 'Previous call' : 'Next call' }).click();
  }
  await bar.getByRole('combobox').selectOption({ index: count - 1 });
  expect(await axeFinds({ page })).toEqual([]);

  for (const width of [1280, 360]) {
    await page.setViewportSize({ width, height: 720 });
    if (width === 360) await page.getByRole('button', { name: 'Your code', exact: true }).click();
    const box = await note.locator('p').boundingBox();
    expect(box && box.x + box.width).toBeLessThanOrEqual(width);
    expect(box?.height).toBeGreaterThan(30);
  }

  // The values belong to the graded text, so an edit needs a grade first.
  await type(page, `// Moved\n${forgetsVote.replace('tries * 2', 'tries * 3')}`);
  await bar.getByText('Your code has changed since this grade.').waitFor();
  expect(await page.locator('.line-values').count()).toBe(0);
  await bar.getByRole('button', { name: 'Grade and show all values' }).click();
  await chosen.filter({ hasText: `Call ${count} of ${count}:` }).waitFor({ state: 'attached' });
  await passes.filter({ hasText: 'twice = 15' }).waitFor();
}

/** Waits until nothing covers or clips the first line of an element. */
async function expectInView(element: Locator): Promise<void> {
  const isInView = (each: Element): boolean => {
    const { left, top } = each.getBoundingClientRect();
    return each.contains(document.elementFromPoint(left + 20, top + 8));
  };
  await expect.poll(() => element.evaluate(isInView), { timeout: patience }).toBe(true);
}

/** The helper is far above its caller, so the first values are not those with the lowest line number. */
const withFarHelper = `function forget(state: { votedFor: unknown }) {
  state.votedFor = null;
}${'\n'.repeat(80)}${checkpoint('election', 3).replace(/onRequestVote\([^{]*\{\n/, '$&    const asker = from;\n    if (asker) forget(state);\n')}`;

export async function checkScrolling(page: Page, url: string): Promise<void> {
  await gradeText(page, url, 'election/one-vote-a-term', withFarHelper);
  const calls = page.locator('.call-bar').getByRole('combobox');
  const event = page.locator('.lanes-selected');
  const values = valuesOf(page, 'const asker');
  const openTab = (name: string) => page.locator('.tabs').getByRole('button', { name }).click();
  const scrollAway = () => page.locator('.cm-scroller').evaluate((box) => box.scrollTo(0, 0));
  await page.getByRole('button', { name: 'Show all values' }).click();
  await expectInView(values);
  await page.locator('.diagram-window').evaluate((box) => (box.style.height = '170px'));
  const votes = await calls.locator('option', { hasText: 'onRequestVote' }).allTextContents();
  for (const label of votes) {
    await scrollAway();
    await calls.selectOption({ label });
    await expectInView(values);
    await expectInView(event);
  }
  await page.locator('.diagram-window').evaluate((box) => (box.style.height = ''));

  await page.setViewportSize({ width: 360, height: 480 });
  await openTab('Scene');
  await expectInView(event);
  await page.locator('.lanes-event:has(+ .lanes-selected)').click();
  const link = page.getByRole('button', { name: 'Show the lines of this event' });
  await expectInView(link);
  await link.click();
  await expectInView(values.filter({ hasText: 'n2' }));

  // The marks and the values move with their lines. Once they are drawn again, their numbers are outdated.
  await page.locator('.cm-line', { hasText: 'onRequestVote(' }).click();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.insertText('\n');
  await values.waitFor();
  await openTab('Scene');
  await page.locator('.lanes-deciding').click();
  await link.click();
  await page.getByText('Your code has changed since this grade.').waitFor();
  await page.locator('.cm-line', { hasText: 'const asker' }).waitFor();
  expect(await page.locator('.cm-line.ran, .line-values').count()).toBe(0);
}

export async function checkLongRun(page: Page, url: string): Promise<void> {
  const splitsVotes = checkpoint('election', 6).replaceAll('electionTimeout.max', 'electionTimeout.min + 1');
  await gradeText(page, url, 'election/elects-and-stays', splitsVotes);
  await page.getByRole('button', { name: 'Show all values' }).click();
  const calls = page.locator('.call-bar').getByRole('combobox');
  await calls.waitFor();
  const drawn = await page.locator('.lanes-event').evaluateAll((all) => all.map(({ dataset }) => dataset.event));
  const votes = await calls.locator('option', { hasText: 'onRequestVote at' }).allTextContents();
  await calls.selectOption({ label: votes[0] ?? '' });
  const event = page.locator('.lanes-selected');
  await expectInView(event);
  expect(drawn).not.toContain(await event.getAttribute('data-event'));
}

export async function checkCallsWithoutEvents(page: Page, url: string): Promise<void> {
  const correct = checkpoint('coordinates', 1);
  const step = `coordinates/${findStage('coordinates').milestones[0]?.id}`;
  const show = page.getByRole('button', { name: 'Show all values' });
  await gradeText(page, url, step, correct.replace('a.height + b.height', 'a.height'));
  // No marked line changes, so only the hash of the files shows this edit.
  await page.locator('.cm-content').press('ControlOrMeta+End');
  await page.keyboard.insertText('\nexport const later = 1;');
  await Promise.all([page.locator('.spinner').waitFor(), show.click()]);
  await page.locator('.call-bar select', { hasText: 'distance' }).waitFor();
  await valuesOf(page, 'a.height').first().waitFor();

  const failsOnce = correct.replace('a.height + b.height', '$& + (calls++ === 0 ? 1 : 0)');
  await gradeText(page, url, step, `let calls = 0;\n${failsOnce}`);
  await show.click();
  await page.getByText('The values could not be recorded').waitFor();
  expect(await page.locator('.line-values').count()).toBe(0);
}
