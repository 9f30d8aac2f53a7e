/**
 * Finishes stage 03, breaks it in several ways, and reads the complete text of every screen. No step passes after a change, and no
 * other stage is finished. So each ✔ belongs to earlier files, whichever component shows it.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { text as readAll } from 'node:stream/consumers';
import { findFreePorts } from '@weekend/cluster/ports';
import { checkpointFile, findStage } from '@weekend/workshop/stages';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { openTerminal } from '../../cli/testing/terminal.ts';
import { launch } from '../../workbench/e2e/browser.ts';
import { openWhole, type Whole } from '../../workbench/e2e/whole-repository.ts';
import type { GradeStanding } from '../../workbench/server/http-types.ts';

type Browser = Awaited<ReturnType<typeof launch>>;
type Page = Awaited<ReturnType<Browser['newPage']>>;

/** The main file is missing if `main` is undefined. */
interface Files {
  main: string | undefined;
  helper: string;
}

const stage = findStage('election');
const solution = `import './helper.ts';\n${readFileSync(checkpointFile(stage, 6), 'utf8')}`;
const finished: Files = { main: solution, helper: 'export {};\n' };

const changes = {
  'wrong logic': { ...finished, main: solution.replaceAll(/^ {2}on\w+\(.*\{$/gm, '$& if (state) return;') },
  'a syntax error': { ...finished, main: solution.replace(/\}\s*$/, '') },
  'an endless loop': { ...finished, main: `${solution}\nfor (;;) {}` },
  'the stub': { ...finished, main: workspacePaths.originalStub(stage) },
  'no file': { ...finished, main: undefined },
  'a broken helper file': { ...finished, helper: 'export {' },
} satisfies Record<string, Files>;

/** The address of each page, and an element that appears when it has loaded the student's results. */
const pages = {
  home: ['#/', '.stage-lists'],
  stage: ['#/grade/election/yields-to-the-leader', '.scene-place'],
  ending: ['#/finish', '.finish [role=status].notice:not(.outdated-code, .untested-code, .bad)'],
} as const;

const waiting = { timeout: 120_000 };

describe('no ✔ belongs to earlier files', { tags: ['browser', 'tmux', 'release'], timeout: 600_000 }, () => {
  let whole: Whole;
  let browser: Browser;
  let context: Awaited<ReturnType<Browser['newContext']>>;
  let board: ChildProcess;
  let boardLink: string;
  let tabs: Record<keyof typeof pages | 'simulation' | 'board', Page>;

  const start = (...args: string[]) =>
    spawn(process.execPath, ['packages/cli/bin/weekend.js', ...args], {
      cwd: whole.root,
      stdio: ['ignore', 'pipe', 'ignore'],
    });
  const weekend = (...args: string[]): Promise<string> => readAll(start(...args).stdout);

  const urlOf = (address: string): string => new URL(address, new URL(whole.link).origin).href;

  async function openTab(address: string): Promise<Page> {
    const page = await context.newPage();
    await page.goto(urlOf(address));
    return page;
  }

  /** Writes only a file that differs, so that each change is one save. */
  let written: Partial<Files> = {};
  function write(files: Files): void {
    const file = join(whole.root, 'exercises/03-election/election.ts');
    if (files.helper !== written.helper) writeFileSync(join(dirname(file), 'helper.ts'), files.helper);
    if (files.main === undefined) rmSync(file);
    else if (files.main !== written.main) writeFileSync(file, files.main);
    written = files;
  }

  const ticksIn = (text: string): string[] => text.match(/✔.{0,60}/g) ?? [];
  const readTicks = async (page: Page): Promise<string[]> => {
    // The reference solutions have run the home page's film.
    const [film = ''] = await page.locator('.welcome').allInnerTexts();
    return ticksIn((await page.locator('body').innerText()).replace(film, ''));
  };

  async function expectNoTick(some: Record<string, Page>): Promise<void> {
    for (const [name, page] of Object.entries(some))
      await expect.poll(() => readTicks(page), { ...waiting, message: name }).toEqual([]);
  }

  async function expectNoTickInNewTabs(names: readonly (keyof typeof pages)[]): Promise<void> {
    for (const [address, loaded] of [...names.map((name) => pages[name]), [boardLink, 'tbody tr']]) {
      const page = await openTab(address);
      await page.locator(loaded).first().waitFor();
      expect(await readTicks(page), address).toEqual([]);
      await page.close();
    }
  }

  const readStanding = (): Promise<GradeStanding> =>
    tabs.home.evaluate(async () => (await (await fetch('/api/grade/election')).json()) as GradeStanding);

  /** Saves the files, and waits for the end of the workbench's grade. */
  async function save(files: Files): Promise<void> {
    const before = await readStanding();
    write(files);
    await vi.waitUntil(() => readStanding().then(({ run, running }) => run > before.run && !running), waiting);
  }

  async function play(page: Page, actions: number): Promise<void> {
    await page.getByRole('button', { name: 'Start the five nodes' }).waitFor();
    for (let i = 0; i < actions; i++) await page.locator('.finish form [aria-disabled=false]').click();
  }

  /** Finishes the stage, and waits until the tabs show their ✔. */
  async function finish(): Promise<void> {
    await save(finished);
    await tabs.stage.goto(urlOf(pages.stage[0]));
    await play(tabs.simulation, 2);
    await tabs.stage.locator('.scene-place header', { hasText: '✔' }).waitFor();
    for (const page of [tabs.home, tabs.simulation, tabs.board])
      await expect.poll(() => readTicks(page), waiting).not.toEqual([]);
  }

  /** Gives the workbench's key to all tabs. */
  async function openLink(): Promise<void> {
    const page = await openTab(whole.link);
    await page.locator('.stage-lists').waitFor();
    await page.close();
  }

  async function restartWorkbench(): Promise<void> {
    await whole.startAgain('--port', new URL(whole.link).port);
    await openLink();
    for (const page of Object.values(tabs)) await page.locator('.outage').waitFor({ state: 'detached' });
  }

  beforeAll(async () => {
    whole = await openWhole();
    let printed = '';
    board = start('class', 'board', '--port', `${await findFreePorts(1)}`);
    board.stdout?.on('data', (more) => (printed += more));
    boardLink = await vi.waitUntil(() => /http:\S+key=\S+(?=\n)/.exec(printed)?.[0], waiting);
    expect(await weekend('join', /join (\S+) --name/.exec(printed)?.[1] ?? '', '--name', 'Aki')).toContain(
      'You joined',
    );

    browser = await launch();
    context = await browser.newContext({ reducedMotion: 'reduce' });
    context.setDefaultTimeout(waiting.timeout);
    await openLink();
    const home = await openTab(pages.home[0]);
    write(finished);
    await home.getByText('✔ done').waitFor();
    tabs = {
      home,
      stage: await openTab(pages.stage[0]),
      ending: await openTab(pages.ending[0]),
      simulation: await openTab('#/finish/election'),
      board: await openTab(boardLink),
    };
    await play(tabs.ending, 4);
    await tabs.ending.getByText(/^✔ .* returned city/).waitFor();
    await save(changes['wrong logic']);
  }, 600_000);

  afterAll(async () => {
    await browser?.close();
    if (board?.kill('SIGINT')) await once(board, 'close');
    await whole?.stop();
  });

  test.for(Object.entries(changes))('after a save with %s', async ([, files]) => {
    await finish();
    // The nodes have kept the finished files, so their result counts again.
    await expect.poll(() => readTicks(tabs.ending), waiting).not.toEqual([]);
    const watch = openTerminal(['watch', 'election'], { columns: 80, rows: 24 }, whole.root);
    const readWatch = async (): Promise<string[]> => {
      const text = watch.scrollback() + watch.window();
      return text.includes('grading …') ? ['grading'] : ticksIn(text);
    };
    await expect.poll(readWatch, waiting).toContainEqual(expect.stringContaining('✔'));

    await save(files);
    await expect.poll(readWatch, waiting).toEqual([]);
    await expectNoTick(tabs);
    const status = await weekend('status');
    expect([status.includes('03 · '), ticksIn(status)]).toEqual([true, []]);
    await expectNoTickInNewTabs(['home', 'stage', 'ending']);
  });

  test.for([
    ['a syntax error', '.failure'],
    ['the stub', '.step-list .not-written'],
  ] as const)('after a restart of the workbench with %s', async ([change, result]) => {
    await finish();
    await whole.interrupt();
    const { board: _, ...ofWorkbench } = tabs;
    await expectNoTick(ofWorkbench);
    expect(await tabs.stage.locator('.step-list a:not(.further)').allTextContents()).toEqual(Array(6).fill('?'));

    write(changes[change]);
    await weekend('grade', 'election');
    await restartWorkbench();
    await tabs.stage.locator(result).first().waitFor();
    await tabs.home.getByText('not connected').first().waitFor({ state: 'detached' });
    await tabs.simulation.getByRole('button', { name: 'Start the five nodes' }).waitFor();
    await expectNoTick(tabs);
    await expectNoTickInNewTabs(['home', 'stage']);
  });

  test('the board follows `grade`, and raises an alarm only for a graded file', async () => {
    await whole.interrupt();
    const row = tabs.board.locator('tbody tr');
    async function expectRow(files: Files, args: string[], expected: RegExp): Promise<void> {
      write(files);
      await weekend('grade', ...args);
      await expect.poll(() => row.innerText(), waiting).toMatch(expected);
    }
    await expectRow(finished, ['election'], /✔/);
    await expectRow(changes['wrong logic'], ['election', '--milestone', 'majority'], /\? 6\/6/);
    expect(await row.locator('.problem, .untestable').count()).toBe(0);
    await expectRow(changes['a syntax error'], ['election'], /does not load.*\? 6\/6/s);

    whole.save('consistency', () => `${workspacePaths.originalStub(findStage('consistency'))}\nexport const a = 1;`);
    await expectRow(changes['a syntax error'], ['consistency'], /02 · .*03 cannot be tested.*\? 6\/6/s);
    await expectRow(finished, ['consistency'], /^(?!.*cannot).*\? 6\/6/s);
    await expectRow(finished, ['election'], /✔/);
    await expectRow(changes['no file'], ['election'], /^[^✔]*$/);
  });
});
