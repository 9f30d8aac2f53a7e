/** Tests the catalogues of both languages, and how the language is chosen. */
// @module-tag isolated

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { listFilesBelow } from '@weekend/grading/list-folder';
import { en } from '@weekend/messages/en';
import { ja } from '@weekend/messages/ja';
import { language, requestedLanguage } from '@weekend/messages/language';
import { t } from '@weekend/messages/t';
import { displayWidth } from '@weekend/system/terminal/text';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { weekend } from '@weekend/workshop/testing/weekend';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { applyGlobalFlags } from './program/global-flags.ts';

afterEach(() => vi.unstubAllEnvs());

test('both languages have the same keys', { tags: ['house-rules'] }, () => {
  expect(Object.keys(ja)).toEqual(Object.keys(en));
});

test('a message without a translation appears in English', () => {
  Object.assign(en, { added: 'Ask {name}.' });
  onTestFinished(() => void Reflect.deleteProperty(en, 'added'));
  vi.stubEnv('WEEKEND_LANG', 'ja');
  expect(Reflect.apply(t, undefined, ['added', { name: 'Kim' }])).toBe('Ask Kim.');
});

test('all placeholders are replaced', () => {
  expect(t('points', { earned: 3, possible: 10 })).toBe('3 of 10 points');
  vi.stubEnv('WEEKEND_LANG', 'ja');
  expect(t('points', { earned: 3, possible: 10 })).toBe('10 点中 3 点');
});

test.each(['', 'C', 'C.UTF-8', 'POSIX'])(
  'LANG=%j requests no language, so that a page can use the browser’s',
  (LANG) => {
    expect(requestedLanguage({ LANG })).toBeUndefined();
    expect(language({ LANG })).toBe('en');
    expect(requestedLanguage({ LANG, WEEKEND_LANG: 'en' })).toBe('en');
  },
);

const englishParts = new URL('../../messages/src/en/', import.meta.url);

test('no two parts of a catalogue have the same key', async () => {
  const files = listFilesBelow(fileURLToPath(englishParts)).filter((file) => file.endsWith('.ts'));
  const parts: Record<string, object>[] = await Promise.all(
    files.map((file) => import(new URL(file, englishParts).href)),
  );
  const keys = parts.flatMap((part) => Object.values(part).flatMap((words) => Object.keys(words)));
  expect(keys.filter((key, i) => keys.indexOf(key) !== i)).toEqual([]);
});

test.each([
  [{}, 'en'],
  [{ LANG: 'ja_JP.UTF-8' }, 'ja'],
  [{ LANG: 'ja_JP.UTF-8', LC_ALL: 'C' }, 'en'],
  [{ LANG: 'jam_JM' }, 'en'],
  [{ LANG: 'C', WEEKEND_LANG: 'ja' }, 'ja'],
])('with %j the language is %s', (env, expected) => {
  expect(language(env)).toBe(expected);
});

test('--lang and --plain work at any position, except after --', () => {
  vi.stubEnv('WEEKEND_LANG', 'en');
  vi.stubEnv('WEEKEND_PLAIN', '');
  vi.stubEnv('NO_COLOR', '');
  expect(applyGlobalFlags(['--lang', 'ja', 'grade', '--plain', 'election', '--', '--plain'])).toEqual([
    'grade',
    'election',
    '--',
    '--plain',
  ]);
  expect([process.env.WEEKEND_LANG, process.env.WEEKEND_PLAIN]).toEqual(['ja', '1']);
  vi.stubEnv('WEEKEND_LANG', 'en');
  expect(() => applyGlobalFlags(['--lang=jp'])).toThrow(
    /"jp" is not a language of this command \(did you mean "ja"\?\)\. Expected: en or ja/,
  );
});

test.each(['en', 'ja'])('in %s, only commands are wider than 80 columns', { tags: ['release'] }, async (lang) => {
  // `hint` records the hints that it shows, so it runs in a copy.
  const copy = join(copyRepository(), 'packages/cli/bin/weekend.js');
  const outputs = await Promise.all([
    weekend('--lang', lang),
    weekend('doctor', '--lang', lang),
    promisify(execFile)(process.execPath, [copy, 'hint', 'election', 'majority', '--all', '--lang', lang]),
  ]);
  for (const { stdout } of outputs)
    for (const line of stdout.split('\n').filter((each) => !each.includes('weekend')))
      expect(displayWidth(line), line).toBeLessThanOrEqual(80);
});

test('the last hint offers the reference solution only if that has the milestone', { tags: ['release'] }, async () => {
  const copy = join(copyRepository(), 'packages/cli/bin/weekend.js');
  const lastHint = async (milestone: string) =>
    (await promisify(execFile)(process.execPath, [copy, 'hint', 'election', milestone, '--all'])).stdout;
  expect(await lastHint('majority')).toContain('--against reference');
  expect(await lastHint('pre-vote')).not.toMatch(/weekend (diff|catch-up|hint)/);
});
