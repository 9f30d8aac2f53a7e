/**
 * Finishes stage 03, breaks it in several ways, and reads the complete text of every screen. No step passes after a change, and no
 * other stage is finished. So each ✔ belongs to earlier files, whichever component shows it. No screen may blame another
 * file or step, and after the repair, the student's run and position must be as before.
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

/** With these changes, the file loads. */
const loadable: readonly string[] = ['wrong logic', 'the stub'];

/** Matches the files that run beside stage 03, and a further step, which the student never begins. */
const neighbours = /log-replication|kv-store|by reference|going further/i;
const otherFile = /\b(?!election|helper)[\w-]+\.ts\b/i;
const anyStep = /\bstep \d/i;

/** What no new line may name. Without work in stage 03, the student is at the start, so the screens offer the first step of stage 01. */
const falseBlames = {
  'wrong logic': [neighbours, otherFile],
  'a syntax error': [neighbours, otherFile, anyStep],
  'an endless loop': [neighbours, otherFile, anyStep],
  'the stub': [neighbours],
  'no file': [neighbours],
  'a broken helper file': [neighbours, otherFile, anyStep],
} satisfies Record<keyof typeof changes, RegExp[]>;

/** A run in which the student has crashed a node. */
const playground = '#/playground?nodes=3&seed=7&who=mrr&do=x2!5000&at=lfls';

/** The address of each page, and an element that appears when it has loaded the student's results. */
const pages = {
  home: ['#/', '.stage-lists'],
  stage: ['#/grade/election/yields-to-the-leader', '.scene-place'],
  ending: ['#/finish', '.finish [role=status].notice:not(.outdated-code, .untested-code, .bad)'],
} as const;

const waiting = { timeout: 120_000 };

/** Records each ✔ that a page shows from now on, however briefly. Returns a function that reads them. */
async function recordTicks(page: Page): Promise<() => Promise<string[]>> {
  const seen = await page.evaluateHandle<string[]>(`{
    const seen = [];
    const look = () => seen.push(...(document.body.textContent.match(/✔.{0,60}/g) ?? []));
    new MutationObserver(look).observe(document.body, { subtree: true, childList: true, characterData: true });
    seen;
  }`);
  return () => seen.jsonValue();
}

describe('a broken file misleads on no screen', { tags: ['browser', 'tmux'], timeout: 600_000 }, () => {
  let whole: Whole;
  let browser: Browser;
  let context: Awaited<ReturnType<Browser['newContext']>>;
  let board: ChildProcess;
  let boardLink: string;
  let tabs: Record<keyof typeof pages | 'simulation' | 'playground' | 'board', Page>;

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

  /** Returns the lines of each screen, without those of the student's code and of the task of their step. */
  async function readScreens(): Promise<Record<string, string[]>> {
    const screens: Record<string, string[]> = { status: (await weekend('status')).split('\n') };
    for (const [name, page] of Object.entries(tabs)) {
      const readLines = async (selector: string): Promise<string[]> =>
        (await page.locator(selector).allInnerTexts()).flatMap((text) => text.split(/[\n\t]/));
      const quoted = await readLines('.cm-line, .task-again');
      screens[name] = (await readLines('body')).filter((line) => !quoted.includes(line));
    }
    return screens;
  }

  /** Expects that no line which is new since `before` matches `blame`. */
  async function expectNoBlame(before: Record<string, string[]>, blames: RegExp[]): Promise<void> {
    const added = Object.entries(await readScreens()).flatMap(([name, lines]) =>
      lines.filter((line) => !before[name]?.includes(line)).map((line) => `${name}: ${line}`),
    );
    expect(added.filter((line) => blames.some((blame) => blame.test(line)))).toEqual([]);
  }

  /** Returns the board's row without its times. */
  const readRow = async (): Promise<string> =>
    (await tabs.board.locator('tbody tr').innerText()).replaceAll(/[<\d ]+min\b/g, '');

  /** Returns what a broken file must not cost the student. */
  const readPosition = async (): Promise<object> => ({
    address: new URL(tabs.playground.url()).hash,
    run: await tabs.playground.locator('.time-now, .run-caption, .log-table').allTextContents(),
    step: await tabs.stage.locator('.stage-line').allInnerTexts(),
    nextStep: await tabs.home.locator('.start .primary').getAttribute('href'),
    row: await readRow(),
  });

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

  /** Expects that the ending of stage 03 offers its start, and does not show the killed leader of its last run. */
  async function expectNewSimulation(): Promise<void> {
    await tabs.simulation.getByRole('button', { name: 'Start the five nodes' }).waitFor();
    expect(await tabs.simulation.locator('.node.down, .node.leader').count()).toBe(0);
  }

  /** Finishes the stage, and waits until the tabs show their ✔. */
  async function finish(): Promise<void> {
    if (written === finished) return;
    await save(finished);
    await tabs.stage.goto(urlOf(pages.stage[0]));
    await play(tabs.simulation, 2);
    await tabs.playground.locator('.playground:not(:has([role=alert])) .node.down').waitFor();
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
      playground: await openTab(playground),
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

  test.for(Object.entries(changes))('after a save with %s', async ([change, files]) => {
    await finish();
    // The nodes have kept the finished files, so their result counts again.
    await expect.poll(() => readTicks(tabs.ending), waiting).not.toEqual([]);
    const watch = openTerminal(['watch', 'election'], { columns: 80, rows: 24 }, whole.root);
    const readWatch = async (): Promise<string[]> => {
      const text = watch.scrollback() + watch.window();
      return text.includes('grading …') ? ['grading'] : ticksIn(text);
    };
    await expect.poll(readWatch, waiting).toContainEqual(expect.stringContaining('✔'));
    const position = await readPosition();
    const screens = await readScreens();

    await save(files);
    await expect.poll(readWatch, waiting).toEqual([]);
    await expectNoTick(tabs);
    const status = await weekend('status');
    expect([status.includes('03 · '), ticksIn(status)]).toEqual([true, []]);
    await expectNoTickInNewTabs(['home', 'stage', 'ending']);

    await tabs.playground.reload();
    await tabs.playground.locator('.playground').waitFor();
    await expectNewSimulation();
    for (const page of loadable.includes(change) ? [] : [tabs.playground, tabs.simulation])
      expect(await page.locator('.notices [role=alert]').innerText()).toMatch(/^Your election\.ts/);
    await expectNoBlame(screens, falseBlames[change as keyof typeof changes]);

    watch.press('q');
    await finish();
    await expect.poll(readPosition, waiting).toEqual(position);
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

    const seenTicks = await Promise.all([tabs.simulation, tabs.ending].map(recordTicks));
    write(changes[change]);
    await weekend('grade', 'election');
    await restartWorkbench();
    await tabs.stage.locator(result).first().waitFor();
    await tabs.home.getByText('not connected').first().waitFor({ state: 'detached' });
    await expectNewSimulation();
    await expectNoTick(tabs);
    await expectNoTickInNewTabs(['home', 'stage']);
    for (const read of seenTicks) expect(await read()).toEqual([]);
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
    await expectRow(changes['a syntax error'], ['election'], /03 cannot be tested.*\? 6\/6/s);

    whole.save('consistency', () => `${workspacePaths.originalStub(findStage('consistency'))}\nexport const a = 1;`);
    await expectRow(changes['a syntax error'], ['consistency'], /02 · .*03 cannot be tested.*\? 6\/6/s);
    await expectRow(finished, ['consistency'], /^(?!.*cannot).*\? 6\/6/s);
    await expectRow(finished, ['election'], /✔/);
    await expectRow(changes['no file'], ['election'], /^[^✔]*$/);
  });

  test('the board keeps a student in stage 02 while their finished stage 01 has a syntax error', async () => {
    async function gradeStage(name: string, step: number, mistake = ''): Promise<void> {
      whole.save(name, () => readFileSync(checkpointFile(findStage(name), step), 'utf8') + mistake);
      await weekend('grade', name);
    }
    write(finished);
    await weekend('grade', 'election');
    await gradeStage('concurrency', 2);
    await gradeStage('consistency', 1);
    await expect.poll(readRow, waiting).toMatch(/02 · .*Step 2/s);
    const before = await readRow();

    await gradeStage('concurrency', 2, '}');
    await expect.poll(readRow, waiting).not.toBe(before);
    expect(await readRow()).toMatch(/02 · .*Step 2.*01 cannot be tested/s);
    await gradeStage('concurrency', 2);
    await expect.poll(readRow, waiting).toBe(before);
  });
});
