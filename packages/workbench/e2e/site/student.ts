/** What a student does in the tests of the site. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { displayPath, root } from '@weekend/system/paths';
import { hashTests } from '@weekend/workshop/files/code-hash';
import { findStage, referenceFile, stubFile } from '@weekend/workshop/stages';
import type { Browser, Page } from 'playwright-core';
import { onTestFailed, onTestFinished } from 'vitest';
import { serveFolder } from './file-server.ts';

export const terminalCommand =
  /.{0,40}\b(npx|npm|pnpm|curl|docker compose|weekend (?:grade|watch|replay|why|hint|try|cluster))\b.{0,40}/g;
export const file = 'exercises/03-election/election.ts';
export const correct = readFileSync(referenceFile(findStage('election')), 'utf8');

export const storedText = (page: Page): Promise<string | null> =>
  page.evaluate((key) => localStorage.getItem(key), `raft-weekend:${file}`);

/** Serves the folder `site`, and opens a browser without stored work. Both end with the test. */
export async function visitSite(browser: Browser, site: string, serviceWorkers: 'allow' | 'block' = 'block') {
  const server = await serveFolder(site);
  const context = await browser.newContext({
    viewport: { width: 1366, height: 768 },
    locale: 'en',
    reducedMotion: 'reduce',
    serviceWorkers,
  });
  context.setDefaultTimeout(120_000);
  onTestFinished(() => context.close().then(server.close));
  const requests: string[] = [];
  context.on('request', (request) => requests.push(request.url()));
  const failures: string[] = [];
  context.on('requestfailed', (request) => failures.push(`${request.url()}: ${request.failure()?.errorText}`));
  context.on('weberror', (error) => failures.push(String(error.error())));
  onTestFailed(() => void process.stderr.write(`${failures.join('\n')}\n`));
  return { server, context, requests, page: await context.newPage() };
}

export type Visitor = Awaited<ReturnType<typeof visitSite>>;

/** Stores files and progress, as an earlier visit would. */
export async function storeWork({ server, page }: Visitor, work: Record<string, string>): Promise<void> {
  await page.goto(`${server.url}assets/licenses.txt`);
  await page.evaluate((entries) => {
    for (const [key, value] of entries) localStorage.setItem(`raft-weekend:${key}`, value);
  }, Object.entries(work));
}

/** Returns the stored work of a student who has passed these stages. */
export const passedWork = (...names: string[]): Record<string, string> =>
  Object.fromEntries(
    names
      .map((name) => findStage(name))
      .flatMap((stage) => [
        [displayPath(stubFile(stage)), readFileSync(referenceFile(stage), 'utf8')],
        [`grades/${stage.name}`, storedGrade(stage.name)],
      ]),
  );

/** Returns a stored grade that passes all milestones of a stage, except those in `unwritten`. */
export function storedGrade(name: string, unwritten: readonly string[] = [], more: object = {}): string {
  const states = findStage(name).milestones.map(({ id }) => [id, unwritten.includes(id) ? 'not-written' : 'passed']);
  const points = { earned: 0, possible: 0 };
  return JSON.stringify({
    passed: true,
    points,
    milestones: Object.fromEntries(states),
    testsHash: hashTests(),
    ...more,
  });
}

/** Replaces the text of the editor. */
export async function type(page: Page, text: string): Promise<void> {
  await page.locator('.cm-content').press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

/** Returns the file of a student who has solved only the main path. The maintainers' tools derive it. */
export function mainPathFile(stage: string): string {
  const script = `
    const { solveMainPath } = await import('./testing/main-path/solve.ts');
    const { findStage } = await import('@weekend/workshop/stages');
    process.stdout.write(solveMainPath(findStage('${stage}')));`;
  return execFileSync(process.execPath, ['-e', script], { cwd: join(root, 'packages/tools'), encoding: 'utf8' });
}
