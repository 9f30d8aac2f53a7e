/** Checks the site's grade of files that read the clock, in browsers with and without `Temporal`. */
import { expect } from 'vitest';
import { gradeInPage } from './compare.ts';
import { correct, file, type visitSite } from './student.ts';

export async function checkTemporal(
  { server, page }: Awaited<ReturnType<typeof visitSite>>,
  hasTemporal: boolean,
): Promise<void> {
  if (!hasTemporal)
    await page.context().route(/grader-worker.*\.js$/, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: `delete globalThis.Temporal;${await response.text()}` });
    });
  await page.goto(`${server.url}#/cluster`);
  const line = 'state.currentTerm = term;';
  const grade = (code: string) =>
    gradeInPage(page, 'election', { [file]: correct.replace(line, `${line} ${code}`) }, 'newer-term');

  expect(await grade('console.log(new Date());')).toMatchObject({ passed: true });
  const prints = await grade('console.log(Temporal.Now.instant(), Uint8Array.of(1).toHex());');
  expect([prints.passed, prints.warnings ?? []]).toEqual([hasTemporal, []]);
  const stores = await grade('Object.assign(state, { day: Temporal.Now.plainDateISO().day });');
  expect(JSON.stringify(stores)).toContain(hasTemporal ? 'differed in `state.day`' : 'does not have Temporal');
}
