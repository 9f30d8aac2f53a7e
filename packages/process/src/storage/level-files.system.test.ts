/**
 * Tests that every changed byte is found before LevelDB opens a folder, and that every folder that a crash can leave is
 * accepted.
 */
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../testing/test-nodes.ts';
import { DamagedFile } from './damage.ts';
import { checkLevelFiles } from './level-files.ts';

const record = (i: number) => ({
  type: 'put' as const,
  key: String(i).padStart(6, '0'),
  value: `value ${i} `.repeat(9),
});

/**
 * Returns a folder as a crash leaves it: a copy, made while the database is open, with `count` records and small files.
 */
async function crashedFolder(count: number, valueBytes = 0): Promise<string> {
  const [live, crashed] = [temporaryFolder(), join(temporaryFolder(), 'data')];
  const db = new ClassicLevel(live, { writeBufferSize: 64 * 1024, maxFileSize: 32 * 1024 });
  onTestFinished(() => db.close());
  for (let i = 0; i < count; i++) await db.batch([record(i)], { sync: false });
  if (valueBytes > 0) await db.batch([{ type: 'put', key: 'large', value: 'x'.repeat(valueBytes) }], { sync: true });
  // Waits for compactions, which would change the folder while it is copied.
  if (count > 1000) await db.compactRange('0', '1');
  cpSync(live, crashed, { recursive: true });
  return crashed;
}

async function contents(folder: string): Promise<string> {
  const copy = join(temporaryFolder(), 'data');
  cpSync(folder, copy, { recursive: true });
  const db = new ClassicLevel(copy);
  const all = await db.iterator().all();
  await db.close();
  return JSON.stringify(all);
}

function findDamage(folder: string): string | undefined {
  try {
    checkLevelFiles(folder);
    return undefined;
  } catch (error) {
    if (error instanceof DamagedFile) return error.file;
    throw error;
  }
}

const isData = (name: string) => !['LOCK', 'LOG', 'LOG.old'].includes(name);

const kinds = [
  { kind: 'a log', count: 40, valueBytes: 0 },
  { kind: 'a record that spans several blocks', count: 5, valueBytes: 90_000 },
  { kind: 'tables and a log', count: 3_000, valueBytes: 0 },
];

test.for(kinds)('one changed byte never loses a record silently: $kind', async ({ count, valueBytes }) => {
  const folder = await crashedFolder(count, valueBytes);
  expect(findDamage(folder)).toBeUndefined();
  const before = await contents(folder);
  let refused = 0;
  let accepted = 0;
  for (const name of readdirSync(folder).filter(isData)) {
    const original = readFileSync(join(folder, name));
    const step = Math.max(1, Math.floor(original.length / 60));
    for (let at = 0; at < original.length; at += step) {
      const changed = Buffer.from(original);
      changed[at] = (changed[at] as number) ^ ((at % 255) + 1);
      writeFileSync(join(folder, name), changed);
      if (findDamage(folder) !== undefined) refused++;
      else {
        accepted++;
        expect(await contents(folder), `${name}, byte ${at}`).toBe(before);
      }
    }
    writeFileSync(join(folder, name), original);
  }
  // Some changes are harmless, for example in the padding at the end of a table.
  expect(refused).toBeGreaterThan(20 * accepted);
});

test('a missing file is damage, and the message names it', async () => {
  const folder = await crashedFolder(3_000);
  for (const name of readdirSync(folder).filter(isData)) {
    const original = readFileSync(join(folder, name));
    rmSync(join(folder, name));
    expect(findDamage(folder)).toBe(name.startsWith('MANIFEST') ? 'CURRENT' : name);
    writeFileSync(join(folder, name), original);
  }
});

test('a log that a crash has cut off, or left without its last sectors, is not damage', async () => {
  const folder = await crashedFolder(3, 50_000);
  const name = readdirSync(folder).find((each) => each.endsWith('.log')) as string;
  const original = readFileSync(join(folder, name));
  const lastRecordAt = original.indexOf('large') - 20;
  for (let i = 0; i < 20; i++) {
    const at = lastRecordAt + 1 + Math.floor((i * (original.length - lastRecordAt - 1)) / 20);
    writeFileSync(join(folder, name), original.subarray(0, at));
    expect(findDamage(folder), `cut off at ${at}`).toBeUndefined();
    const sector = 512 * Math.ceil(at / 512);
    writeFileSync(
      join(folder, name),
      Buffer.concat([original.subarray(0, sector), Buffer.alloc(original.length - sector)]),
    );
    expect(findDamage(folder), `empty from ${sector} on`).toBeUndefined();
  }
});

test('a folder without data from an interrupted first start counts as new', () => {
  const folder = temporaryFolder();
  expect(findDamage(folder)).toBeUndefined();
  writeFileSync(join(folder, 'MANIFEST-000001'), 'half a reco');
  expect(findDamage(folder)).toBeUndefined();
  mkdirSync(join(folder, 'lost+found'));
  expect(findDamage(folder)).toBeUndefined();
});

test.each([/^MANIFEST/, /\.log$/])(
  'an error of the system while reading %s is not reported as damage',
  async (pattern) => {
    const folder = await crashedFolder(3);
    const file = join(folder, readdirSync(folder).find((name) => pattern.test(name)) as string);
    // Unlike a file without permissions, a folder is also unreadable for root.
    rmSync(file);
    mkdirSync(file);
    expect(() => findDamage(folder)).toThrow('EISDIR');
  },
);
