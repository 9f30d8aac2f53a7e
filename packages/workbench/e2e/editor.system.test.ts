/** Tests the editor of the local workbench in a real browser, with the real command. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkpointFile, findStage } from '@weekend/workshop/stages';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type } from './site/learner.ts';
import { axeFinds, overflowingWidths, startVisit, type Visit } from './visit.ts';
import { openWhole, type Whole } from './whole-repository.ts';

describe('the editor', { timeout: 300_000, tags: ['browser'] }, () => {
  let whole: Whole;
  let walk: Visit;
  beforeAll(async () => {
    whole = await openWhole();
    walk = await startVisit(`${whole.link}#/grade/election`);
  });
  afterAll(async () => {
    await walk?.browser.close();
    await whole?.stop();
  });

  const click = (name: string) => walk.page.getByRole('button', { name }).click();
  const line = (hasText: string) => walk.page.locator('.cm-line', { hasText });

  test('while the rest of a grade runs, a passed step shows no red scene and leads to the next step', async () => {
    const { page } = walk;
    await click('Grade now');
    await page.locator('.scene-place.fails').waitFor();
    await page.evaluate(() => {
      const seen = new Set<string>();
      Object.assign(globalThis, { seen });
      new MutationObserver(() => {
        const next = [...document.querySelectorAll('a')].find(({ text }) => text.startsWith('Next:'));
        if (next && document.querySelector('.spinner'))
          seen.add(
            `${next.hash === location.hash ? 'same' : 'next'} step, ${document.querySelectorAll('.scene-place.fails').length} red`,
          );
      }).observe(document, { subtree: true, childList: true, attributes: true });
    });
    await type(page, readFileSync(checkpointFile(findStage('election', 'test'), 1), 'utf8'));
    await click('Save and grade');
    await page.getByRole('link', { name: /^Next/ }).waitFor();
    await page.locator('.spinner').waitFor({ state: 'detached' });
    expect(await page.evaluate('[...seen]')).toEqual(['next step, 0 red']);
  });

  test('shows type errors and completions', async () => {
    const { page } = walk;
    await type(page, "const count: number = 'one';\n");
    await page.locator('.cm-lintRange', { hasText: 'count' }).waitFor();
    await page.keyboard.type('electionTimeo');
    await page.getByRole('option', { name: 'electionTimeout', selected: true }).waitFor();
  });

  test('opens at the function that the step names, also if an earlier step began it', async () => {
    await walk.page.goto(`${walk.origin}/#/grade/log-replication`);
    await walk.page.getByRole('link', { name: /^6\./ }).click();
    await walk.page.locator('.cm-activeLine', { hasText: 'onAppendEntriesReply(' }).waitFor();
  });

  test('a grade does not scroll away from a student who has typed since the save', async () => {
    const { page, origin } = walk;
    await page.goto(`${origin}/#/grade/kv-store`);
    await page.locator('.cm-content[aria-label$="/kv-store.ts"]').press('ControlOrMeta+End');
    await page.keyboard.insertText(`${'\n'.repeat(100)}// still typing`);
    await page.evaluate(() => fetch('/api/grade/kv-store', { method: 'POST' }));
    await page.locator('.scene-place.fails').waitFor();
    await page.evaluate(() => new Promise(requestAnimationFrame));
    expect((await line('// still typing').boundingBox())?.y).toBeLessThan(await page.evaluate(() => innerHeight));
  });

  test('in a conflict the student chooses, and can restore the other text', async () => {
    const { page, origin } = walk;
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
    expect(walk.complaints).toEqual([]);
  });
});
