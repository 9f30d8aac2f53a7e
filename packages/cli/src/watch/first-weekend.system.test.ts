/** Follows the first weekend in a real terminal, and continues into the second one, with one `watch` and only the keys that it offers. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '@weekend/system/files/atomic-file';
import { checkpointFiles, mainPathStages } from '@weekend/workshop/stages';
import { readTask } from '@weekend/workshop/task';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { expect, test } from 'vitest';
import { openTerminal, type Terminal } from '../../testing/terminal.ts';

/** Waits for the grade with this number of passed steps. Then returns all screens, until the last line matches `last`. */
async function readScreens(terminal: Terminal, number: string, passed: number, last: RegExp): Promise<string> {
  const graded = new RegExp(`^${number} .*First weekend: ${passed} of 21 steps\\n.* · [\\d:]{8}\\n[^]*q quit\\s*$`);
  await expect.poll(terminal.window, { timeout: 240_000 }).toMatch(graded);
  const screens = [terminal.window()];
  for (let screen = terminal.window(); !last.test(screen); screen = terminal.window()) {
    expect(screen).not.toContain('Enter grade again');
    terminal.press(screen.includes('Press the number') ? '1' : 'Enter');
    await expect.poll(terminal.window).toSatisfy((text: string) => text !== screen && /q quit\s*$/.test(text));
    screens.push(terminal.window());
  }
  for (const screen of screens) expect(screen).not.toMatch(/^.*✘|\n✘|Going further|of 100 points/);
  return screens.join('');
}

test('21 saves lead from the introduction through "Put, kill, get" to stage 09', {
  tags: ['tmux'],
  timeout: 900_000,
}, async () => {
  const folder = copyRepository();
  const terminal = openTerminal(['watch', '--lang', 'en'], { columns: 80, rows: 24 }, folder);
  let passed = 0;
  for (const stage of mainPathStages) {
    const { steps } = readTask(stage, 'en');
    for (const [index, checkpoint] of checkpointFiles(stage).entries()) {
      const screens = await readScreens(terminal, stage.number, passed, /Enter grade again/);
      expect(screens).toContain(index === 0 ? 'Goal.' : `✔ Step ${index} passed.`);
      expect(screens).toContain(steps[index]?.heading);
      replaceFile(join(folder, 'exercises', stage.folder, `${stage.name}.ts`), readFileSync(checkpoint, 'utf8'));
      passed += 1;
    }
    const screens = await readScreens(terminal, stage.number, passed, /Enter (next stage|quit)/);
    expect(screens).toContain(`✔ Stage ${stage.number} is done.`);
    expect(screens).toContain('c compare');
    if (stage.number === '01')
      await failOptionalStep(terminal, join(folder, 'exercises', stage.folder, `${stage.name}.ts`));
    terminal.press(stage.number === '01' || stage.number === '05' ? 'n' : 'Enter');
    if (stage.number === '05')
      expect(screens).toMatch(
        /Put, kill, get +05 · .*cluster up 5.*curl -X PUT.*cluster kill leader.*\?raw.*cluster down.*n skip to the next stage/s,
      );
  }
  expect(passed).toBe(21);
  await expect.poll(terminal.window, { timeout: 240_000 }).toMatch(/^09 · .*Second weekend: 0 of.*Goal\..*q quit\s*$/s);

  terminal.press('l');
  await expect.poll(terminal.window).toMatch(/✔ 05 · [^\n]*\nSecond weekend[^\n]*\n▸ +09 · .*Enter open · l close/s);
  terminal.press('Down');
  terminal.press('Enter');
  await expect.poll(terminal.window, { timeout: 240_000 }).toMatch(/^11 · /);
});

async function failOptionalStep(terminal: Terminal, file: string): Promise<void> {
  const wrong = 'atMost: (_limit, tasks) => Promise.all(tasks.map((task) => task())),';
  replaceFile(file, readFileSync(file, 'utf8').replace(/atMost: \(\) =>\s+notWritten\(.*/, wrong));
  const screen = /Going further: step 3.* · [\d:]{8}\n.*continues with 02 · .*\n✘ .*n next stage/s;
  await expect.poll(terminal.window, { timeout: 240_000 }).toMatch(screen);
}
