/** Tests the output of `weekend site` in Chromium, on a plain file server. */
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { findMutants } from '@weekend/grading/mutants';
import { findStage, referenceFile } from '@weekend/workshop/stages';
import { weekend } from '@weekend/workshop/testing/weekend';
import { unzipSync } from 'fflate';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFailed, onTestFinished, test } from 'vitest';
import { launch } from '../browser.ts';
import { gradeInPage, verdictsInNode, verdictsInPage } from './compare.ts';
import { serveFolder } from './file-server.ts';

const file = 'exercises/03-election/election.ts';
const correct = readFileSync(referenceFile(findStage('election', 'test')), 'utf8');

describe('the static site', { timeout: 400_000, tags: ['browser'] }, () => {
  let folder: string;
  let site: string;
  let browser: Browser;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'weekend-site-'));
    site = join(folder, 'site');
    browser = await launch();
    expect(await weekend('site', site)).toMatchObject({ code: 0, stderr: '' });
  }, 400_000);
  afterAll(async () => {
    rmSync(folder, { recursive: true, force: true });
    await browser.close();
  });

  async function newVisitor(serviceWorkers: 'allow' | 'block' = 'block') {
    const server = await serveFolder(site);
    const context = await browser.newContext({ locale: 'en', reducedMotion: 'reduce', serviceWorkers });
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

  async function type(page: Page, text: string): Promise<void> {
    await page.locator('.cm-content').press('ControlOrMeta+a');
    await page.keyboard.insertText(text);
  }

  const compressedBytes = (paths: readonly string[]): number =>
    paths.reduce((sum, path) => sum + gzipSync(readFileSync(join(site, path))).length, 0);

  test('a learner corrects stage 03, continues offline, and gets the same points for the download', async () => {
    const { server, page, requests } = await newVisitor('allow');
    const errors: Error[] = [];
    page.on('pageerror', (error) => errors.push(error));
    await page.goto(server.url);
    await type(page, correct.replace('votedFor = state.me', 'votedFor = String(state.peers[0])'));
    await page.keyboard.press('ControlOrMeta+s');
    await page.getByRole('region', { name: 'What failed' }).waitFor();
    await page.locator('.cm-line.ran', { hasText: 'votedFor = String(state.peers[0])' }).waitFor();

    await type(page, correct);
    await page.evaluate(() => navigator.serviceWorker.ready);
    server.close();
    await page.reload();
    await page.getByRole('button', { name: 'Grade now' }).click();
    await page.getByRole('region', { name: 'All required milestones passed' }).waitFor();
    await page.reload();
    await page.getByText('100 of 100 points').waitFor();

    const [download] = await Promise.all([page.waitForEvent('download'), page.getByText('Download all').click()]);
    const files = unzipSync(readFileSync(await download.path()));
    expect(Object.keys(files)).toEqual([file]);
    writeFileSync(join(folder, basename(file)), files[file] ?? '');
    const { stdout } = await weekend('grade', 'election', '--submission', join(folder, basename(file)));
    expect(stdout).toContain('100 of 100');
    expect(requests.filter((url) => !url.startsWith(server.url) && !url.startsWith('blob:'))).toEqual([]);
    expect(errors).toEqual([]);
  });

  test('shows the task without the editor, and stays small', async () => {
    const { server, context, page, requests } = await newVisitor();
    await context.route('**/pane-*.js', (route) => route.abort());
    await page.goto(server.url);
    await page.locator('.task .prose p').first().waitFor();
    // The editor and the running cluster load after the first screen.
    const first = requests.filter((url) => url.includes('/assets/') && !/\/(pane-|worker-|solutions)/.test(url));
    expect(compressedBytes([...new Set(first)].map((url) => url.slice(server.url.length)))).toBeLessThan(300_000);
    expect(compressedBytes(globSync('**/*.*', { cwd: site }))).toBeLessThan(3_000_000);
  });

  test('shares work with a second tab, and warns when the storage is full', async () => {
    const { server, context, page } = await newVisitor();
    await context.route('**/*worker-*.js', (route) => route.abort());
    const second = await context.newPage();
    for (const each of [page, second]) await each.goto(`${server.url}#/grade/log-store`);
    await page
      .locator('input[type=file]')
      .setInputFiles({ name: 'log-store.ts', mimeType: 'text/plain', buffer: Buffer.from('// uploaded') });
    await second.locator('.cm-line', { hasText: '// uploaded' }).waitFor();
    await second.evaluate(() => {
      for (let size = 2 ** 23; size >= 1; size /= 2)
        try {
          localStorage.setItem(`${size}`, 'x'.repeat(size));
        } catch {
          // A smaller text may still fit.
        }
    });
    await type(second, correct);
    await second.getByRole('alert').getByText('Your work is not saved').waitFor();
  });

  test('applies the rules of Node.js, and gives the same verdicts', async () => {
    const { server, page } = await newVisitor();
    await page.goto(`${server.url}#/cluster`);
    const problems: [string, RegExp][] = [
      ['const term: number = "1";', /election\.ts:1:7 Type 'string'/],
      ['\nReflect.get(globalThis, "setTimeout")();', /setTimeout.*election\.ts:2/],
      ['import "node:fs";', /a module of Node\.js/],
      ['import "./election.ts";', /in a cycle/],
      ['\n\nwhile (true) {}', /did not return.*election\.ts:3/],
    ];
    for (const [text, expected] of problems)
      expect.soft((await gradeInPage(page, 'election', { [file]: text })).problem).toMatch(expected);

    // Stage 01 depends most on the runtime.
    const stage = findStage('concurrency', 'test');
    const mutant = findMutants(dirname(referenceFile(stage))).find(({ milestone }) => milestone === 'shared-counter');
    const submission = { stage, file: mutant?.file ?? '' };
    expect(await verdictsInPage(page, submission)).toEqual(await verdictsInNode(submission));
  });

  test('does not write into a folder with other files', async () => {
    writeFileSync(join(folder, 'notes.txt'), '');
    expect(await weekend('site', folder)).toMatchObject({ code: 2, stderr: expect.stringContaining('other files') });
  });
});
