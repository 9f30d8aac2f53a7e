/** Uses a page without a mouse. Every control must be reachable with Tab and react to its key. */
import type { Page } from 'playwright-core';

/** Presses Tab until an element with this name has the focus. */
export async function tabTo(page: Page, name: RegExp): Promise<void> {
  const seen: string[] = [];
  for (let presses = 0; presses < 150; presses++) {
    await page.keyboard.press('Tab');
    const now = await page.evaluate(() => {
      const { activeElement: element } = document;
      if (!element || element === document.body) return '';
      const label = element instanceof HTMLInputElement ? (element.labels?.[0]?.textContent ?? '') : '';
      return (element.getAttribute('aria-label') ?? (label || element.textContent || '')).trim();
    });
    if (name.test(now)) return;
    seen.push(now.slice(0, 30));
  }
  throw new Error(`Tab does not lead to ${name}; it leads to ${seen.join(' | ')}`);
}

/** Goes to a button or a link with Tab, and presses Enter. */
export async function press(page: Page, name: RegExp): Promise<void> {
  await page.getByRole('button', { name, disabled: false }).or(page.getByRole('link', { name })).first().waitFor();
  await tabTo(page, name);
  await page.keyboard.press('Enter');
}
