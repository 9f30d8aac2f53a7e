import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { generate } from './generate.ts';

let file: string;

beforeEach(() => {
  const folder = mkdtempSync(join(tmpdir(), 'compose-'));
  file = join(folder, 'docker-compose.yml');
  // Without a key, the generator refuses the fixture's subnet while another cluster uses it.
  writeFileSync(join(folder, '.env'), `WEEKEND_CLUSTER_KEY=${'0'.repeat(64)}\n`);
  return () => rmSync(folder, { recursive: true, force: true });
});

/** Writes the file that `generate-compose.ts 2` of release 0.16.0 wrote into this folder. Returns today's text. */
async function writeReleasedFile(edit = (text: string) => text): Promise<string> {
  await generate(['2', '-o', file, '--subnet=10.77.0.0/24']);
  const current = readFileSync(file, 'utf8');
  const released = readFileSync(new URL('../../testing/compose-0.16.0.yml', import.meta.url), 'utf8').replaceAll(
    /\b(Project|image|context): .*/g,
    (_, key) => String(new RegExp(`${key}: .*`).exec(current)),
  );
  writeFileSync(file, edit(released));
  return current;
}

test('an unedited file of 0.16.0 needs --force only with other flags', async () => {
  const current = await writeReleasedFile();
  await expect(generate(['2', '-o', file, '--base-port=9000'])).rejects.toThrow('already exists');
  await generate(['2', '-o', file]);
  expect(readFileSync(file, 'utf8')).toBe(current);
});

test.each([
  ['interval: 30s', 'interval: 10s'],
  ['services:', '# My note\nservices:'],
  ['pull_policy: never', 'pull_policy: never\n    mem_limit: 1g'],
])('a file of 0.16.0 needs --force after %j was changed to %j', async (from, to) => {
  await writeReleasedFile((text) => text.replace(from, to));
  await expect(generate(['2', '-o', file])).rejects.toThrow('already exists');
  expect(readFileSync(file, 'utf8')).toContain(to);
});
