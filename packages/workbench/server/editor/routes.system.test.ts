/** Tests who can write which files, and what a write does to a file. */
import fs, { chmodSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openDesk } from '../testing/desk.ts';

const folder = 'exercises/03-election';
const main = `${folder}/election.ts`;

async function openEditor(files: Record<string, string> = {}) {
  const desk = await openDesk({ [main]: 'old\n', ...files });
  const { page, key, cookie } = await desk.openAsBrowser();
  const get = async (url: string) => JSON.parse((await desk.askInside(url)).text);
  const put = (path: string, body: string, headers = {}) =>
    desk.askInside(`/api/files/${encodeURI(path)}`, {
      method: 'PUT',
      body,
      headers: { cookie, 'weekend-key': key, ...headers },
    });
  async function save(path: string, text: string, headers = {}) {
    const base = (await get('/api/files')).files[path]?.version ?? '';
    const response = await put(path, JSON.stringify({ kind: 'save', text, base, replaces: base, tab: 'a' }), headers);
    return response.status === 403 ? 'forbidden' : (JSON.parse(response.text).error ?? 'saved');
  }
  const read = (path = main) => readFileSync(join(desk.root, path), 'utf8');
  return { ...desk, programCookie: desk.cookie, cookie, page, key, get, put, save, read, file: join(desk.root, main) };
}

test('a write needs the page’s origin, the cookie and the key', async () => {
  const { save, read, cookie, programCookie } = await openEditor();
  for (const headers of [
    { origin: 'http://localhost:1' },
    { origin: 'null' },
    { cookie: '' },
    { 'weekend-key': '' },
    { 'weekend-key': '', cookie: programCookie },
    { 'weekend-key': cookie.split('=')[1] },
  ])
    expect([await save(main, 'new', headers), read()]).toEqual(['forbidden', 'old\n']);
  expect([await save(main, 'new'), read()]).toEqual(['saved', 'new']);
});

test('the cookie does not reveal the key, and no cache keeps the key', async () => {
  const { askInside, key, page, cookie } = await openEditor();
  for (const url of ['/', '/index.html', '/?token=', '/?token=x', '/?key=x', '/api/files'])
    expect(JSON.stringify(await askInside(url, { headers: { accept: 'text/html', cookie } }))).not.toContain(key);
  expect(page.headers['cache-control']).toBe('no-store');
});

test('refuses all paths but the source files of a stage, and symbolic links', async () => {
  const { root, save, read, get } = await openEditor({ 'outside/a.ts': 'outside' });
  symlinkSync(join(root, 'outside'), join(root, folder, 'linked'));
  symlinkSync(join(root, 'outside/a.ts'), join(root, folder, 'link.ts'));
  symlinkSync(join(root, 'outside/missing.ts'), join(root, folder, 'dangling.ts'));
  const links = ['linked/a.ts', 'linked/new/b.ts', 'link.ts', 'dangling.ts'];
  const names = ['package.json', 'a.test.ts', 'a.TEST.ts', 'vitest.config.ts', 'node_modules/a.js', '.a.ts', 'a\\b.ts'];
  for (const path of ['outside/a.ts', `${folder}-2/a.ts`, ...[...links, ...names].map((name) => `${folder}/${name}`)])
    expect(await save(path, 'new'), path).toBe('path');
  expect(await save(`${folder}/../../outside/a.ts`, 'new')).toBe('forbidden');
  expect([readdirSync(join(root, 'outside')), read('outside/a.ts')]).toEqual([['a.ts'], 'outside']);
  expect(Object.keys((await get('/api/files')).files)).toEqual([main]);
});

test('creates, lists and grades helpers in subfolders and in JavaScript', async () => {
  const { save, get } = await openEditor();
  const helper = `${folder}/lib/投票.js`;
  expect(await save(helper, '')).toBe('saved');
  expect(Object.keys((await get('/api/files')).files)).toEqual([main, helper]);
  await expect.poll(async () => (await get('/api/grade/election')).run).toBeGreaterThan(0);
});

test.each<[string, (text: string) => Buffer]>([
  ['CRLF', (text) => Buffer.from(text.replaceAll('\n', '\r\n'))],
  ['a byte-order mark', (text) => Buffer.from(`\ufeff${text}`)],
  ['UTF-16LE', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['UTF-16BE', (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
])('a file keeps %s, and its mode', async (_, encode) => {
  const { file, save, get } = await openEditor();
  writeFileSync(file, encode('// 古い\n'));
  chmodSync(file, 0o660);
  expect((await get('/api/files')).files[main].text).toBe('// 古い\n');
  await save(main, '// 新しい\n\n');
  expect([readFileSync(file), statSync(file).mode & 0o777]).toEqual([encode('// 新しい\n\n'), 0o660]);
});

/** Calls `act` when the server has written the temporary file that will replace `file`. */
function duringWrite(file: string, act: () => void) {
  const original = fs.writeFileSync;
  const spy = vi.spyOn(fs, 'writeFileSync').mockImplementation((path, ...rest) => {
    original(path, ...rest);
    if (String(path).startsWith(`${file}.`)) act();
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
}

function failAsFullDisk() {
  throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
}

test.each<[string, (file: string) => void]>([
  ['read-only', (file) => chmodSync(file, 0o444)],
  ['encoding', (file) => writeFileSync(file, Buffer.from('2f2f82a0', 'hex'))],
  ['too-large', (file) => writeFileSync(file, ' '.repeat(2 ** 20 + 1))],
  ['disk-full', (file) => duringWrite(file, failAsFullDisk)],
])('after the error %s, the file is whole and the text is kept', async (error, prepare) => {
  const { root, file, save, get } = await openEditor();
  prepare(file);
  const before = readFileSync(file);
  expect(await save(main, 'new')).toBe(error);
  expect([readFileSync(file).equals(before), readdirSync(join(root, folder))]).toEqual([true, ['election.ts']]);
  expect((await get('/api/files')).drafts[main].text).toBe('new');
});

test('another editor’s save during the write is a conflict', async () => {
  const { file, save, read } = await openEditor();
  duringWrite(file, () => writeFileSync(file, 'outside'));
  expect([await save(main, 'new'), read()]).toEqual(['changed', 'outside']);
});

test.for([
  ['renameSync', 'in place'],
  ['renameSync', 'by a rename'],
  ['linkSync', 'in place'],
  ['linkSync', 'by a rename'],
] as const)('another editor’s save just before %s stays: %s', async ([step, how]) => {
  const { root, file, save, read, get } = await openEditor();
  const { [step]: original, renameSync } = fs;
  let hasSaved = false;
  const spy = vi.spyOn(fs, step).mockImplementation((from, to) => {
    if (!hasSaved && [from, to].includes(file)) {
      hasSaved = true;
      writeFileSync(how === 'in place' ? file : `${file}~`, 'outside');
      if (how === 'by a rename') renameSync(`${file}~`, file);
    }
    original(from, to);
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  expect([await save(main, 'new'), read()]).toEqual(['changed', 'outside']);
  expect((await get('/api/files')).drafts[main].text).toBe('new');
  expect([await save(main, 'newer'), readdirSync(join(root, folder))]).toEqual(['saved', ['election.ts']]);
});

test('a save that wins a conflict keeps the other editor’s text for good, unlike an ordinary save', async () => {
  const { file, put, save, get, read } = await openEditor();
  await save(main, 'mine');
  const version = async () => (await get('/api/files')).files[main].version;
  const base = await version();
  writeFileSync(file, 'outside');
  await put(main, JSON.stringify({ kind: 'save', text: 'new', base, replaces: await version(), tab: 'a' }));
  const keptForGood = (await get(`/api/versions/${main}`)).filter(({ reason }: { reason?: string }) => reason);
  expect([read(), keptForGood]).toMatchObject(['new', [{ text: 'outside', reason: 'replaced' }]]);
});

test('saves on a disk without hard links', async () => {
  const { root, save, read } = await openEditor();
  const spy = vi.spyOn(fs, 'linkSync').mockImplementation(() => {
    throw Object.assign(new Error('operation not permitted'), { code: 'EPERM' });
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  expect([await save(main, 'new'), read(), readdirSync(join(root, folder))]).toEqual(['saved', 'new', ['election.ts']]);
});

test('refuses an invalid request, and a text above 1 MB', async () => {
  const { put, save, read } = await openEditor();
  for (const body of ['{', 'null', '{"kind":"save","text":"","base":"","tab":""}'])
    expect((await put(main, body)).status).toBe(400);
  expect([await save(main, ' '.repeat(2 ** 20 + 1)), read()]).toEqual(['too-large', 'old\n']);
  expect(await save(main, ' '.repeat(2 ** 20))).toBe('saved');
});
