/** Checks a file that changes outside the editor. The pages' tests call this, so that it needs no workbench of its own. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { type } from './site/student.ts';
import { axeFinds, overflowingWidths, type Visit } from './visit.ts';
import type { Whole } from './whole-repository.ts';

export async function checkConflict(whole: Whole, walk: Visit): Promise<void> {
  const { page, origin } = walk;
  const click = (name: string) => page.getByRole('button', { name }).click();
  const line = (hasText: string) => page.locator('.cm-line', { hasText });
  const file = join(whole.root, 'exercises/02-consistency/consistency.ts');
  // No link can replace the key.
  await page.goto(`${origin}/?key=wrong#/grade/consistency`);
  for (const [choice, winner, loser, reason] of [
    ['Load the changed file', '// outside', '// mine', 'not saved'],
    ['Save my text', '// mine', '// outside', 'replaced in a conflict'],
  ] as const) {
    await type(page, `// mine: ${choice}`);
    await page.getByText('● Not saved.').waitFor();
    writeFileSync(file, `// outside: ${choice}`);
    await page.getByRole('alert').getByText('has changed outside this tab').waitFor();
    expect([...(await axeFinds(walk)), ...(await overflowingWidths(walk))]).toEqual([]);
    await click(choice);
    await page.getByText('Saved.', { exact: true }).waitFor();
    await line(winner).waitFor();
    expect(readFileSync(file, 'utf8')).toBe(`${winner}: ${choice}`);

    await click('Files');
    await click('Earlier versions');
    const label = (await page.getByRole('option', { name: reason }).first().textContent()) ?? '';
    await page.getByRole('combobox', { name: 'Version' }).selectOption({ label });
    await click('Restore this version');
    await line(`${loser}: ${choice}`).waitFor();
  }
  for (const name of ['Files', 'Discard unsaved changes']) await click(name);
  await page.getByText('Saved.', { exact: true }).waitFor();
  expect(walk.complaints).toEqual([]);
}
