/** Tests the pages in a browser that reaches them at `https://localhost:PORT`, as a cloud editor forwards them. */

import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { pagesOf } from '../server/dist.ts';
import { browserPath, launch } from './browser.ts';
import { forwardHttps } from './https-forwarder.ts';
import { openBench } from './repository.ts';
import { patience } from './visit.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));

test('the link in a cloud editor opens the pages, which run code, notice changes and send commands', {
  timeout: 120_000,
  tags: ['browser'],
}, async ({ onTestFinished }) => {
  const spoken: string[] = [];
  const bench = await openBench(await pagesOf(root, () => {}), {
    speak: async (language) => void spoken.push(language),
  });
  onTestFinished(() => bench.close());
  const { port, search } = new URL(bench.link);
  const forwarder = await forwardHttps(Number(port));
  onTestFinished(() => forwarder.close());
  const browser = await launch(browserPath, [
    `--host-resolver-rules=MAP localhost:${port} 127.0.0.1:${forwarder.port}`,
  ]);
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ ignoreHTTPSErrors: true });
  page.setDefaultTimeout(patience);

  // Opens the link from a page of another site, as in a cloud editor.
  await page.setContent(
    `<a href="https://localhost:${port}/${search}#/playground?nodes=3&seed=7&net=quick&who=mmm">Open</a>`,
  );
  await page.getByRole('link').click();
  await page.locator('.node').first().waitFor();
  expect(page.url()).toMatch(`https://localhost:${port}/#/playground`);
  bench.save('election', (reference) => `${reference}\n`);
  await page.getByRole('status').filter({ hasText: 'Your code was saved' }).waitFor();
  await page.getByRole('button', { name: '日本語で表示' }).click();
  await expect.poll(() => spoken).toEqual(['ja']);
});
