/** Tests what the pages say after a student has deleted a reference solution. */

import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { visit } from './visit.ts';
import { openWhole } from './whole-repository.ts';

test('the page names a deleted solution and offers no comparison, until it is restored', {
  timeout: 300_000,
  tags: ['browser'],
}, async (context) => {
  const whole = await openWhole();
  context.onTestFinished(async () => void (await whole.stop()));
  const { page } = await visit(context, `${whole.link}#/grade/election`);
  await page.locator('.cm-editor').waitFor();
  whole.save('election');
  const done = page.getByRole('heading', { name: 'Stage 03 is done' });
  const compare = page.getByRole('button', { name: 'Compare with the reference solution' });
  await done.waitFor();

  const folder = join(whole.root, 'solutions/03-election');
  const advice = 'git restore solutions/03-election';
  const notice = page.getByRole('alert').filter({ hasText: advice });
  renameSync(folder, `${folder}-away`);
  await page.reload();
  await notice.waitFor();
  await done.waitFor();
  expect(await compare.count()).toBe(0);

  renameSync(`${folder}-away`, folder);
  await page.reload();
  await compare.waitFor();
  expect(await notice.count()).toBe(0);
});
