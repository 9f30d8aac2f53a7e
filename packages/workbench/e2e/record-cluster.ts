/** Takes a screenshot of the README's demo: five real nodes after a write and the loss of their leader. */
import type { Browser } from 'playwright-core';
import { patience } from './visit.ts';

/** Returns a PNG. The cluster stops together with the workbench. */
export async function recordCluster(browser: Browser, link: string): Promise<Buffer> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 690 }, deviceScaleFactor: 1.5, locale: 'en' });
  page.setDefaultTimeout(patience);
  await page.goto(`${link}#/cluster`);
  for (const name of ['5', 'the reference'])
    await page.locator('.start-form').getByRole('radio', { name, exact: true }).check();
  await page.getByRole('button', { name: 'Start the cluster' }).click();
  await page.locator('.log-table tr:has(.is-committed)').nth(4).waitFor();
  await page.getByLabel('Key', { exact: true }).fill('greeting');
  await page.getByLabel('Value').fill('hello');
  await page.getByRole('button', { name: 'Put', exact: true }).click();
  await page.locator('.entry.is-committed', { hasText: 'greeting' }).nth(4).waitFor();
  for (const part of ['.member.is-leader', 'dialog[open]'])
    await page.locator(part).getByRole('button', { name: /^Kill/ }).click();
  await page.locator('.member.is-stopped').waitFor();
  await page.locator('td:last-child .entry.is-committed', { hasText: 'no-op' }).nth(3).waitFor();
  await page.getByRole('button', { name: 'Get', exact: true }).click();
  await page.getByText('greeting = hello').waitFor();
  return page.screenshot({ animations: 'disabled' });
}
