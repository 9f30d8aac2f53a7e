/** Runs the code of two tabs against the code of the server, on a real disk. */
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { recordStep } from '@weekend/workshop/workspace/undo-history';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { StudentFiles } from '../../server/editor/student-files.ts';
import { TabFiles } from './tab-files.ts';

const path = 'exercises/03-election/election.ts';

function createWorkbench() {
  const root = temporaryFolder();
  const file = join(root, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, 'stub');
  const start = () => new StudentFiles(root, [{ name: 'election', folder: '03-election' }]);
  const server = { files: start(), state: 'up' as 'up' | 'stopping' | 'down' };
  const requests: string[] = [];
  async function openTab(pause?: () => Promise<void>) {
    const tab = new TabFiles(
      {
        list: async () => server.files.list(),
        async write(path, request) {
          requests.push(`${request.kind} ${request.text}`);
          if (server.state === 'up') return server.files.write(path, request);
          // A server that stops can still do a write, but sends no response.
          if (server.state === 'stopping') server.files.write(path, request);
          server.state = 'down';
          return { error: 'offline' };
        },
      },
      pause,
    );
    await tab.load(true);
    return tab;
  }
  return {
    server,
    openTab,
    requests,
    file,
    restart: () => Object.assign(server, { files: start(), state: 'up' }),
    read: () => readFileSync(file, 'utf8'),
    write: (text: string) => writeFileSync(file, text),
    reset: () => recordStep({ ...workspacePaths, home: join(root, '.weekend') }, 'reset', [{ file, text: 'stub' }]),
    /** Leaves out the ordinary versions, which newer ones push out. */
    keptTexts: () =>
      start()
        .versions(path)
        .filter(({ reason }) => reason)
        .map(({ text }) => text),
  };
}

const draftOf = (tab: TabFiles) => tab.drafts.value[path]?.text;

const kinds = [
  'type',
  'save',
  'save',
  'overwrite',
  'overwrite',
  'discard',
  'load',
  'reopen',
  'outside',
  'reset',
  'stop',
  'restart',
] as const;

test('each refused text, and each text that a save replaces unseen, can be restored', async () => {
  const counts = { refused: 0, unseen: 0 };
  const sequences = fc.array(fc.tuple(fc.constantFrom(...kinds), fc.constantFrom(0, 1)), {
    maxLength: 20,
    size: 'max',
  });
  const property = fc.asyncProperty(sequences, async (sequence) => {
    const bench = createWorkbench();
    const tabs = [await bench.openTab(), await bench.openTab()] as [TabFiles, TabFiles];
    /** For each typed text, the texts that the editor showed on the way to it. */
    const ancestors = new Map<string | undefined, (string | undefined)[]>();
    const expected: string[] = [];

    async function type(tab: TabFiles, text: string) {
      const shown = draftOf(tab) ?? tab.files.value[path]?.text;
      ancestors.set(text, [shown, ...(ancestors.get(shown) ?? [])]);
      await tab.edit(path, text);
    }
    async function save(tab: TabFiles, text: string, method: 'save' | 'overwrite') {
      const [before, { state }] = [bench.read(), bench.server];
      bench.server.state = state === 'stopping' ? 'up' : state;
      await type(tab, text);
      bench.server.state = state;
      await tab[method](path);
      if (bench.read() !== text) {
        expect([bench.read(), draftOf(tab)]).toEqual([before, text]);
        if (state === 'down') return;
        counts.refused++;
        expected.push(text);
      } else if (!ancestors.get(text)?.includes(before)) {
        expect(method, 'only the student’s choice replaces an unseen text').toBe('overwrite');
        counts.unseen++;
        expected.push(before);
      }
    }

    for (const [i, [kind, n]] of sequence.entries()) {
      const [tab, text, isUp] = [tabs[n], `text ${i}`, bench.server.state === 'up'];
      await {
        type: () => type(tab, text),
        save: () => save(tab, text, 'save'),
        overwrite: () => save(tab, text, 'overwrite'),
        async discard() {
          const draft = draftOf(tab);
          await tab.discard(path);
          if (draft && !draftOf(tab) && draft !== bench.read()) expected.push(draft);
        },
        load: () => isUp && tab.load(false),
        reopen: async () => (tabs[n] = isUp ? await bench.openTab() : tab),
        outside: () => bench.write(text),
        reset: bench.reset,
        stop: () => (bench.server.state = 'stopping'),
        restart: bench.restart,
      }[kind]();
    }
    expect(bench.keptTexts()).toEqual(expect.arrayContaining(expected));
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
  for (const [name, count] of Object.entries(counts)) expect(count, name).toBeGreaterThan(30);
});

test('keys that are typed during a save stay a draft, without a conflict', async () => {
  const bench = createWorkbench();
  const tab = await bench.openTab();
  await tab.edit(path, 'a');
  const saving = tab.save(path);
  await Promise.resolve();
  await Promise.all([saving, tab.edit(path, 'ab')]);
  expect([bench.read(), draftOf(tab), tab.hasConflict(path)]).toEqual(['a', 'ab', false]);
});

test('the edits of one pause share a request, and a save does not wait for the pause', async () => {
  const bench = createWorkbench();
  let pause = Promise.withResolvers<void>();
  const tab = await bench.openTab(() => pause.promise);
  const edits = ['a', 'ab', 'abc'].map((text) => tab.edit(path, text));
  await new Promise(setImmediate);
  expect(bench.requests).toEqual([]);
  pause.resolve();
  await Promise.all(edits);
  pause = Promise.withResolvers();
  void tab.edit(path, 'saved');
  await tab.save(path);
  expect(bench.requests).toEqual(['store abc', 'save saved']);
});

test('the reason for a refused save stays until a save succeeds, but a lost connection does not', async () => {
  const bench = createWorkbench();
  const tab = await bench.openTab();
  const errorAfter = (request: Promise<void>) => request.then(() => tab.drafts.value[path]?.error);
  bench.server.state = 'down';
  expect(await errorAfter(tab.edit(path, 'a'))).toBe('offline');
  bench.restart();
  expect(await errorAfter(tab.edit(path, 'ab'))).toBeUndefined();
  chmodSync(bench.file, 0o444);
  await tab.save(path);
  expect(await errorAfter(tab.edit(path, 'abc'))).toBe('read-only');
  chmodSync(bench.file, 0o644);
  expect([await errorAfter(tab.save(path)), bench.read()]).toEqual([undefined, 'abc']);
});

test('a tab that only shows the draft of another tab follows it, and a second writer keeps it', async () => {
  const bench = createWorkbench();
  const first = await bench.openTab();
  await first.edit(path, 'a');
  const second = await bench.openTab();
  expect(draftOf(second)).toBe('a');
  await first.edit(path, 'ab');
  await first.save(path);
  await second.load(false);
  expect(draftOf(second)).toBeUndefined();
  await first.edit(path, 'abc');
  await second.edit(path, 'abd');
  expect(bench.keptTexts()).toEqual(['abd', 'abc']);
});

test('many saves push out old versions, but not the loser of a conflict', async () => {
  const bench = createWorkbench();
  const tab = await bench.openTab();
  bench.write('outside');
  for (let i = 0; i < 25; i++) {
    await tab.edit(path, `text ${i}`);
    await tab.overwrite(path);
  }
  expect([bench.keptTexts(), bench.server.files.versions(path).length]).toEqual([['outside'], 21]);
});
