/** Checks what a step shows before any grade. The site's tests call these checks. */
import { expect } from 'vitest';
import { passedWork, storedGrade, storeWork, type Visitor } from './student.ts';

export async function checkNoGrade({ server, page }: Visitor): Promise<void> {
  await page.goto(`${server.url}#/grade/election`);
  await page.locator('.cm-content').waitFor();
  await page.locator('.hints').waitFor();
  const standing = await page.evaluate(async () => (await fetch('/api/grade/election')).json());
  expect(standing).toMatchObject({ run: 0 });
}

export async function checkStepWithoutHints(visitor: Visitor): Promise<void> {
  const { server, page } = visitor;
  await storeWork(visitor, {
    ...passedWork('05'),
    'grades/kv-store': storedGrade('05', [], { unwritten: ['onConfirmTimeout'] }),
  });
  const error = new Promise<Error>((resolve) => page.on('pageerror', resolve));
  await page.goto(`${server.url}#/grade/kv-store/default-reads`);
  const task = page.locator('.step-column').getByText('onConfirmTimeout').first();
  expect(await Promise.race([error, task.waitFor()])).toBeUndefined();
  expect(await page.locator('.hints, .success').count()).toBe(0);
}

export async function checkSnapshotCell({ server, page }: Visitor): Promise<void> {
  await page.goto(`${server.url}#/grade/snapshots/content`);
  const scrubber = page.locator('.scene-place').getByRole('slider');
  await scrubber.press('End');
  await page.locator('.log-table td:not([colspan="1"]) .is-snapshot').first().waitFor();
  const widths = await page
    .locator('.log-table tr')
    .evaluateAll((rows: HTMLTableRowElement[]) =>
      rows.map(({ cells }) => [...cells].reduce((sum, cell) => sum + cell.colSpan, 0)),
    );
  expect(widths).toEqual(widths.map(() => widths[0]));
}
