import type { Page } from 'playwright-core';
import { expect } from 'vitest';

/** Uploads three texts into the open stage 06. The site must keep a replaced text, also after a small and recent change. */
export async function checkUploads(page: Page): Promise<void> {
  page.on('dialog', (dialog) => dialog.accept());
  for (const text of ['// uploaded 1', '// uploaded 2', '// uploaded 3']) {
    const upload = { name: 'log-store.ts', mimeType: 'text/plain', buffer: Buffer.from(text) };
    await page.locator('input[type=file]').setInputFiles(upload);
    await page.locator('.cm-line', { hasText: text }).waitFor();
  }
  const key = 'raft-weekend-versions:exercises/06-log-store/log-store.ts';
  expect(await page.evaluate((name) => localStorage.getItem(name), key)).toContain('// uploaded 2');

  const twin = { name: 'log-store.ts', mimeType: 'text/plain', buffer: Buffer.from('// twin') };
  await page.locator('input[type=file]').setInputFiles([twin, twin]);
  await page.getByText('two files have this name').waitFor();
}
