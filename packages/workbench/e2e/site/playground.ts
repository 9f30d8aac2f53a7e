/** Checks the site's playground on a laptop's screen. */
import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { correct, file } from './learner.ts';

const isInView = (part: Locator): Promise<boolean> =>
  part.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return scrollY === 0 && element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });

export async function checkFirstMinutes(page: Page, url: string): Promise<void> {
  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  await page.goto(`${url}#/playground`);
  for (const text of ['write a value', 'press “Crash”', 'press “Cut off”']) {
    expect(await isInView(page.locator('.experiments p', { hasText: text }))).toBe(true);
    await button('Next experiment').click();
  }
  await button('Cut off').click();
  await button('Reconnect').waitFor();
  expect(await page.locator('.link-way.cut').count()).toBe(4);
  await button('Reconnect').click();
  await page.getByText('event 8 of 8').waitFor();
  expect(await page.locator('.link-way.cut').count()).toBe(0);
  await page.getByRole('button', { name: /^Crash/ }).click();
  await button('Write to n1').click();
  await page.getByText('The write is lost unless n1 restarts').waitFor();
  await button('One event forward').click();
  expect(await isInView(page.getByText('The write to n1 was lost, because n1 had crashed.'))).toBe(true);

  await page.goto(`${url}#/playground?nodes=9&seed=503&at=${(165_000).toString(36)}`);
  await page.locator('[data-node=n9]').waitFor();
  await page.locator('.speed input').fill('0');
  await button('Play').click();
  await page.locator('.live-ring [data-message]').first().dispatchEvent('pointerdown');
  expect(await isInView(button('Drop'))).toBe(true);
  await button('Delay 200 ms').dblclick();
  await page.locator('.message.chosen', { hasText: /[56]\d\d\.\d ms/ }).waitFor();
  expect(await isInView(button('Drop'))).toBe(true);
}

export async function checkMistakes(page: Page, url: string): Promise<void> {
  await page.goto(url);
  for (const line of ["state.role = 'leader'; return;", 'state.peers.append(1);', 'const = 1;']) {
    const text = correct.replace(/onElectionTimeout\([^)]*\) \{/, `$& ${line}`);
    await page.evaluate(({ key, value }) => localStorage.setItem(key, value), {
      key: `raft-weekend:${file}`,
      value: text,
    });
    await page.goto('about:blank');
    await page.goto(`${url}#/playground?do=f1-0!0&at=0_1`);
    const link = page
      .getByRole('alert')
      .filter({ hasText: 'Your election.ts' })
      .getByRole('link', { name: 'Grade stage 03' });
    expect(await link.getAttribute('href')).toBe('#/grade/election');
  }
}
