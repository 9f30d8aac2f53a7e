/** Follows a student who runs `weekend workbench --open` in a starter, and then uses only the browser. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { checkpointFile, findStage } from '@weekend/workshop/stages';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { launch } from '../../workbench/e2e/browser.ts';
import { createFolder } from '../src/pages/reader-folder.ts';

type Browser = Awaited<ReturnType<typeof launch>>;

describe('the weekend in one tab', { tags: ['browser'], timeout: 600_000 }, () => {
  let temp: string;
  let folder: string;
  let browser: Browser;
  let page: Awaited<ReturnType<Browser['newPage']>>;
  let server: Awaited<ReturnType<typeof startWorkbench>>;

  /** Returns the address that the command has passed to the browser. */
  async function startWorkbench(...args: string[]) {
    const opened = join(temp, 'opened');
    writeFileSync(opened, '');
    for (const name of ['open', 'xdg-open'])
      writeFileSync(join(temp, name), `#!/bin/sh\necho "$@" >"${opened}"\n`, { mode: 0o755 });
    const child = spawn(process.execPath, ['packages/cli/bin/weekend.js', 'workbench', '--open', ...args], {
      cwd: folder,
      env: { ...process.env, PATH: temp + delimiter + process.env.PATH, WSL_DISTRO_NAME: '', CODESPACES: '' },
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    const closed = once(child, 'close');
    await vi.waitUntil(() => readFileSync(opened, 'utf8').endsWith('\n'), 120_000);
    const stop = () => Promise.all([child.kill('SIGINT'), closed]);
    return { address: readFileSync(opened, 'utf8').trim(), stop };
  }

  async function openPage() {
    await page.goto(server.address, { waitUntil: 'commit' });
    await page.locator('.home').waitFor();
  }

  const goTo = (route: string) => page.goto(new URL(`/#/${route}`, page.url()).href);
  const click = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
  const line = (hasText: string) => page.locator('.cm-line', { hasText });

  async function replaceText(stage: string, text: string) {
    await page.locator(`.cm-content[aria-label$="/${stage}.ts"]`).press('ControlOrMeta+a');
    await page.keyboard.insertText(text);
    await page.getByText('● Not saved.').waitFor();
  }

  beforeAll(async () => {
    temp = realpathSync(mkdtempSync(join(tmpdir(), 'weekend-one-tab-')));
    folder = join(temp, 'starter');
    await createFolder(folder, 'starter');
    [browser, server] = await Promise.all([launch(), startWorkbench()]);
    page = await browser.newPage({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce', locale: 'en' });
    page.setDefaultTimeout(120_000);
    await openPage();
  }, 600_000);

  afterAll(async () => {
    await browser?.close();
    await server?.stop();
    rmSync(temp, { recursive: true, force: true });
  });

  test('the process list shows only the name of a private file, which allows no write', async () => {
    const { origin, port, search } = new URL(page.url());
    expect([server.address, search]).toEqual([`file://${folder}/.weekend/open-${port}.html`, '']);
    expect(statSync(new URL(server.address)).mode & 0o777).toBe(0o600);
    // This request also has the browser's cookie.
    const response = await page.request.put(`${origin}/api/files/exercises/03-election/new.ts`, {
      headers: { origin, 'weekend-key': server.address },
      data: { kind: 'save', text: '', base: '', replaces: '', tab: '' },
    });
    expect(response.status()).toBe(403);
  });

  test('the student types the first step, saves stages 03 to 05, and gets a key after killing the leader', async () => {
    await goTo('grade/concurrency');
    for (const [name, code] of Object.entries({
      oneAfterAnother: 'const all = []; for (const task of tasks) all.push(await task()); return all;',
      allAtOnce: 'return Promise.all(tasks.map((task) => task()));',
    })) {
      await line(`notWritten('${name}`).click();
      for (const key of ['End', 'Shift+Home']) await page.keyboard.press(key);
      await page.keyboard.type(code);
    }
    await page.keyboard.press('ControlOrMeta+s');
    await page.getByRole('link', { name: /^Next: Lose an update/ }).click();
    await page.locator('.cm-activeLine', { hasText: 'async incrementUnsafely' }).waitFor();

    for (const [name, step] of Object.entries({ election: 6, 'log-replication': 6, 'kv-store': 5 })) {
      const stage = findStage(name, 'test');
      await goTo(`grade/${name}`);
      await replaceText(name, readFileSync(checkpointFile(stage, step), 'utf8'));
      await click('Save and grade');
      await page.getByRole('heading', { name: `stage ${stage.number} is done` }).waitFor();
    }

    await goTo('cluster');
    await click('Start the cluster');
    const leader = page.locator('.member.is-leader').first();
    await leader.waitFor();
    expect(await page.locator('details pre').last().textContent()).toMatch(/exercises.03.*exercises.04.*exercises.05/s);
    await click('Put');
    await page.getByText('city was written at index').waitFor();
    await leader.getByRole('button', { name: /^Kill/ }).click();
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Kill n/ })
      .click();
    await page.locator('.member.is-stopped').waitFor();
    await leader.waitFor();
    await click('Get');
    await page.getByText('city = Kyoto').waitFor();
  });

  test('a draft survives a stopped server, another port and `reset`', async () => {
    const file = join(folder, 'exercises/02-consistency/consistency.ts');
    await goTo('grade/consistency');
    writeFileSync(file, '// outside');
    await line('// outside').waitFor();
    await server.stop();
    expect(existsSync(new URL(server.address))).toBe(false);
    await replaceText('consistency', '// my draft');
    await page.getByRole('alert').getByText('consistency.ts is not saved').waitFor();

    page.on('dialog', (dialog) => dialog.accept());
    server = await startWorkbench('--port', new URL(page.url()).port);
    await openPage();
    await Promise.all([page.waitForResponse('**/consistency.ts'), goTo('grade/consistency')]);
    await server.stop();

    server = await startWorkbench();
    await openPage();
    await goTo('cluster');
    await page.getByText('You have unsaved changes').getByRole('link', { name: 'consistency.ts' }).click();
    await line('// my draft').waitFor();
    execFileSync(process.execPath, ['packages/cli/bin/weekend.js', 'reset', 'consistency'], { cwd: folder });
    await click('Save my text');
    await expect.poll(() => readFileSync(file, 'utf8')).toBe('// my draft');
  });
});
