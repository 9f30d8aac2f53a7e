/**
 * Stops a node at each operation of its disk, and checks that it restarts with all acknowledged saves. Then plants mistakes in the
 * storage code, to show that this check finds them. Only the disk is simulated.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { chunkedLogStore, compactingLogStore, type OpenedLog, type Saved } from '@weekend/log-store';
import { applyChanges, type Changes, copyPlainData } from '@weekend/protocol';
import { Random } from '@weekend/simulator';
import { expect, test } from 'vitest';
import { CrashingDisk } from '../../testing/crashing-disk.ts';
import { spyOnFiles } from '../../testing/spy-on-files.ts';
import { logStore, temporaryFolder } from '../../testing/test-nodes.ts';
import { minLongText } from '../long-texts.ts';
import { ChunkFiles } from './chunk-files.ts';
import { ValueFiles } from './value-files.ts';

const faults = ['power failure', 'kill -9', 'full disk'] as const;
type Fault = (typeof faults)[number];

const seeds = [1, 2, 3, 4, 5, 6];
const savesPerRun = 12;

/** Resolves when the storage code has done all that it can do without the disk. */
const nextTurn = () => new Promise((resolve) => setImmediate(resolve));

/** One data folder, and what was saved in it. */
class Node {
  readonly disk: CrashingDisk;
  readonly #random: Random;
  readonly #valueFiles: typeof ValueFiles;
  /** The data that a restart may find: that of the last acknowledged save, or of a later one. */
  #allowed: Saved[] = [{}];
  #saves = 0;

  constructor(seed: number, valueFiles: typeof ValueFiles) {
    this.disk = new CrashingDisk(new Random(seed, 'disk'));
    this.#random = new Random(seed, 'saves');
    this.#valueFiles = valueFiles;
  }

  /** Starts the node and saves. The fault happens before operation `step`. Returns false if the run has ended before it. */
  async run(saves: number, fault: Fault, step: number): Promise<boolean> {
    let done = 0;
    try {
      for await (const _ of this.#work(saves)) {
        const isDue = done++ === step;
        if (isDue && fault !== 'full disk') break;
        this.disk.isFull ||= isDue;
        this.disk.step();
      }
    } catch (error) {
      if (fault !== 'full disk' || !/ENOSPC/.test(String(error))) throw error;
    }
    this.disk.isFull = false;
    if (fault === 'kill -9') this.disk.killProcess();
    else this.disk.losePower();
    return done > step;
  }

  /** Opens the log, and starts saves at random times. Yields whenever the disk should complete an operation. */
  async *#work(saves: number): AsyncGenerator<void> {
    const lastSave = this.#saves + saves;
    const errors: unknown[] = [];
    const fail = (error: unknown) => errors.push(error);
    let log: OpenedLog | undefined;
    this.#open().then((opened) => (log = opened), fail);
    for (await nextTurn(); errors.length === 0; await nextTurn()) {
      const isTime = this.disk.isIdle || this.#random.happens(0.25);
      if (log && isTime && this.#saves < lastSave) this.#save(log).catch(fail);
      else if (this.disk.isIdle) return;
      else yield;
    }
    throw errors[0];
  }

  async #open(): Promise<OpenedLog> {
    const open = async () =>
      this.#valueFiles.open(
        await compactingLogStore(logStore, 2).open(this.disk.store),
        '/data/values',
        2 * minLongText,
      );
    const chunks = await ChunkFiles.open('/data', 'snapshot');
    const log = await chunkedLogStore({ open }, { field: 'snapshot', list: 'chunks' }, chunks).open(this.disk.store);
    if (!this.#allowed.some((saved) => isDeepStrictEqual(saved, log.saved))) throw new Error('the node has lost data');
    this.#allowed = [log.saved];
    return log;
  }

  async #save(log: OpenedLog): Promise<void> {
    const saved = copyPlainData(this.#allowed.at(-1) as Saved);
    const changes = this.#chooseChanges((saved.log ?? []) as unknown[]);
    applyChanges(saved, changes);
    this.#allowed.push(saved);
    await log.save(changes);
    this.#allowed.splice(0, this.#allowed.indexOf(saved));
  }

  #chooseChanges(log: unknown[]): Changes<Saved> {
    const random = this.#random;
    const term = ++this.#saves;
    const large = (name: string) => `${name}\0ÿ"`.padEnd(minLongText + random.below(100), name);
    const value = (i: number) => random.pick(['small', large(`${term}.${i}`), large(`${term}.${i}`), large('same')]);
    const items = Array.from({ length: random.between(1, 3) }, (_, i) => ({ term, values: [value(i), value(-i)] }));
    const position = random.between(0, log.length);
    const snapshot = { term, log: log.slice(position), snapshot: { chunks: [`first ${term}`, `second ${term}`] } };
    const append = { log: { from: log.length, items } };
    return random.pick([
      ...[append, append, append, snapshot, snapshot, { term }],
      { log: { from: position, items } },
      { log: { from: position, items: log.slice(position, -1) } },
      { log: [...log, ...items] },
    ]);
  }
}

/** Returns the number of tried faults. Throws if a restart finds wrong data, or refuses the folder. */
async function tryFaults(valueFiles: typeof ValueFiles, fault: Fault): Promise<number> {
  let node: Node;
  for (const name of ['mkdir', 'open', 'readdir', 'readFile', 'rm'] as const)
    spyOnFiles(name).mockImplementation((path, flags) => node.disk.files[name](path, flags));
  let count = 0;
  for (const seed of seeds)
    for (let step = 0; ; step++, count++) {
      node = new Node(seed, valueFiles);
      if (!(await node.run(savesPerRun, fault, step))) break;
      // The second run continues on the remains of the first one.
      await node.run(4, 'power failure', 10 + (count % 40));
      await node.run(0, 'power failure', Number.POSITIVE_INFINITY);
    }
  return count;
}

test.for(faults)('no acknowledged value is lost: %s at each operation', async (fault) => {
  expect(await tryFaults(ValueFiles, fault)).toBeGreaterThan(seeds.length * 50);
});

/** Loads a copy of the storage code in which `to` replaces `from`. */
async function plant(from: string, to: string): Promise<typeof ValueFiles> {
  const folder = temporaryFolder();
  const copies = ['./value-files.ts', './numbered-files.ts'];
  const sources = copies.map((name) => readFileSync(join(import.meta.dirname, name), 'utf8'));
  expect(sources.join()).toContain(from);
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  for (const [i, name] of copies.entries()) {
    const source = (sources[i] as string).replace(from, to);
    const resolve = (path: string) => (copies.includes(path) ? path : import.meta.resolve(path));
    writeFileSync(join(folder, name), source.replace(/(?<= from ')[^']+/g, resolve));
  }
  return (await import(pathToFileURL(join(folder, 'value-files.ts')).href)).ValueFiles;
}

const mistakes: [name: string, fault: Fault, from: string, to: string][] = [
  ['a value is not synced', 'power failure', 'await handle.datasync();', ''],
  ['the name of a file is not synced', 'power failure', 'if (isNew) await syncFolder(this.#files.folder);', ''],
  ['the name of the folder is not synced', 'power failure', 'await syncFolder(dirname(folder));', ''],
  ['the place is saved before the value', 'power failure', 'await this.#written;', ''],
  [
    'a file is deleted before the save',
    'power failure',
    'await this.#log.save(',
    'for (const file of unneeded) void this.#files.delete(file);\nawait this.#log.save(',
  ],
  ['a needed file is deleted', 'power failure', '(file) => !needed.has(file)', '() => true'],
  [
    'the places of replaced entries stay',
    'power failure',
    'places.length === 0 && replaced.length === 0',
    'places.length === 0',
  ],
  ['a group continues in the next file', 'power failure', '      this.#waiting = undefined;\n    }', '}'],
  ['a run appends to the last file', 'kill -9', 'Math.max(next, file + 1)', 'Math.max(next, file)'],
  ['a partial write is ignored', 'full disk', 'if (!isComplete)', 'if (false)'],
];

test.for(mistakes)('the check finds a mistake: %s', async ([, fault, from, to]) => {
  await expect(tryFaults(await plant(from, to), fault)).rejects.toThrow(/lost data|is missing|is damaged|does not fit/);
});
