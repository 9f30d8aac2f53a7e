/** Tests that the terminal leads a student from a wrong file to the end of the first weekend. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startWorkspace } from '../../testing/cluster-workspace.ts';
import { expectExit } from '../../testing/own-protocol-cluster.ts';

const options = { timeout: 300_000 };

/** Stage 05 has the text that `edit` returns for a correct file. The other stages of the weekend are skipped. */
async function startWithStore(edit: (text: string) => string) {
  const workspace = await startWorkspace();
  const file = join(workspace.folder, 'exercises/05-kv-store/kv-store.ts');
  const correct = readFileSync(join(workspace.folder, 'solutions/05-kv-store/main-path.ts'), 'utf8');
  await workspace.weekend('catch-up', '01', '02', '03', '04');
  writeFileSync(file, edit(correct));
  const type = (command: string, code = 0): Promise<string> => expectExit(workspace, code, command);
  const started = await type(`up 1 --base-port ${workspace.basePort}`);
  return { ...workspace, file, type, started };
}

test('`up`, `status` and `down` name the stage that fails its tests', options, async () => {
  const { type, started } = await startWithStore((text) => text.replace('put(pairs, ', 'put([...pairs], '));
  const notice = /Your stage 05 has not passed its tests.* grade kv-store/;
  expect(started).toMatch(notice);
  await type('kill n1');
  expect(await type('status', 1)).toMatch(new RegExp(`${notice.source} All nodes are stopped`));
  expect(JSON.parse(await type('status --json', 1)).codeNotice).toMatch(new RegExp(notice, 's'));
  expect(await type('down --yes')).toMatch(/Grading your changed files.*not finished yet.* grade kv-store/);
});

test(
  'after Ctrl-C during the grade of `down`, no node is left, and `status` finishes the ending',
  options,
  async () => {
    const { bin, env, folder, home, nodes, file, type, weekend } = await startWithStore((text) => text);
    await type('kill n1');
    await type('start n1');
    // The loop keeps the grade busy until the signal arrives.
    const hold = join(folder, 'exercises/05-kv-store/hold.ts');
    appendFileSync(file, "import './hold.ts';\n");
    writeFileSync(hold, 'while (true);');
    const down = spawn(process.execPath, [bin, 'cluster', 'down', '--yes'], { cwd: folder, env });
    onTestFinished(() => void down.kill());
    const closed = once(down, 'close');
    expect(String(await once(down.stderr, 'data'))).toContain('Grading kv-store');
    down.kill('SIGINT');
    expect(await closed).toEqual([null, 'SIGINT']);
    expect([nodes(), existsSync(home)]).toEqual([[], false]);

    writeFileSync(hold, 'export {};');
    expect((await weekend('status')).stdout).not.toContain('cluster up 5');
    expect(JSON.parse(readFileSync(join(folder, '.weekend/endings.json'), 'utf8'))).toContain('05');
  },
);

test('if a file that has passed crashes a node, the screen says how to find its stage', options, async () => {
  const { file, type, weekend } = await startWithStore((text) => text);
  await type('stop');
  // The grader forbids `process.argv`, so only a real node gets the mistake.
  const mistake = "kvStore.onElected = () => { throw new Error('my mistake'); }";
  appendFileSync(file, `try { if (Reflect.get(globalThis, 'process').argv) ${mistake}; } catch {}\n`);
  await weekend('grade', 'kv-store');
  const advice = /my mistake.*Your files have passed.* --lineup STAGE=reference STAGE is one of: kv-store/;
  expect(await type('up', 1)).toMatch(advice);
  expect(await type('status', 1)).toMatch(advice);
});

test('a start names only the file of the function that is not written', options, async () => {
  const workspace = await startWorkspace();
  const lineup = 'election=reference,log-replication=mine,kv-store=mine';
  const output = await expectExit(workspace, 1, `up 3 --lineup ${lineup} --base-port ${workspace.basePort}`);
  expect(output).toMatch(/Write this part in \S+log-replication.ts, or run/);
});
