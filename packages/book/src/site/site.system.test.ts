/**
 * Checks the built site: every link and anchor works, the search finds pages in both languages, and the site works in any folder.
 */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import MiniSearch from 'minisearch';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { languages } from '../languages.ts';
import { pages, taskPages } from '../pages.ts';
import { tokenize } from '../tokenize.ts';
import { browserSuite } from './browser.suite.ts';
import { build } from './build.ts';
import { type Built, builtSite } from './built.ts';
import { marker, relativeText } from './relative.ts';

let folder = '';
let site: Built;
beforeAll(async () => {
  site = await builtSite();
  folder = site.folder;
}, 300_000);
afterAll(() => site.remove());

const files = () =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll('\\', '/'));
const read = (path: string) => readFileSync(join(folder, path), 'utf8');
const availableLanguages = languages.filter((language) => pages().some((page) => page.language === language));

test('a folder that contains other files is not emptied', async ({ onTestFinished }) => {
  const home = mkdtempSync(join(tmpdir(), 'weekend-book-home-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const unrelatedFile = join(home, 'diary.txt');
  writeFileSync(unrelatedFile, 'dear diary');
  await expect(build(home)).rejects.toThrow('other files are there');
  expect(readFileSync(unrelatedFile, 'utf8')).toBe('dear diary');
});

test('every page exists and has its title', () => {
  for (const { route, title } of [...pages(), ...taskPages()])
    expect(read(route.replace(/md$/, 'html')), route).toContain(`<title>${title} `);
});

test('every link and anchor works', () => {
  const html = files().filter((path) => path.endsWith('.html') && path !== '404.html');
  const brokenLinks = html.flatMap((path) =>
    linksOf(path).filter(({ file, anchor }) => !linkTargetExists(file, anchor)),
  );
  expect(brokenLinks).toEqual([]);
});

test.each(taskPages())('$route and a chapter link to each other', ({ route }) => {
  const task = route.replace(/md$/, 'html');
  const chapters = linksInText(task).filter((file) => /^\w+\/\d/.test(file));
  expect(chapters.flatMap(linksInText)).toContain(task);
});

const linksInText = (page: string) =>
  linksOf(page, /<main.*<\/main>/s.exec(read(page))?.[0] ?? '').map(({ file }) => file);

interface Link {
  page: string;
  file: string;
  anchor: string | undefined;
}

function linksOf(page: string, html = read(page)): Link[] {
  const hrefs = [...html.matchAll(/<a\b[^>]*?\shref="([^"]+)"/g)].map(([, href = '']) => decodeURI(href));
  return hrefs
    .filter((href) => !/^[a-z]+:/.test(href))
    .map((href) => href.split('#'))
    .map(([file = '', anchor]) => ({ page, file: file === '' ? page : posix.join(dirname(page), file), anchor }));
}

/**
 * For a link to a PDF file, checks the HTML page with the same name, because PDF files are created only if Chromium is
 * installed.
 */
function linkTargetExists(file: string, anchor: string | undefined): boolean {
  if (file.endsWith('.pdf')) return existsSync(join(folder, file.replace(/pdf$/, 'html')));
  return existsSync(join(folder, file)) && (!anchor || read(file).includes(` id="${anchor}"`));
}

test('no page depends on its folder, and none loads anything from other servers', () => {
  for (const path of files().filter((each) => /[.](html|css)$/.test(each))) {
    expect(read(path).match(/(?:href|src)="\/|url\(\/(?!\/)/), path).toBeNull();
    expect(read(path).match(/(?:<link[^>]*href|<script[^>]*src|<img[^>]*src)="https?:/), path).toBeNull();
  }
  for (const path of files().filter((each) => each.endsWith('.js')))
    expect(read(path).includes(`"${marker}"`) && !path.includes('localSearchIndex'), path).toBe(false);
});

test('a page at any depth finds the start of the book', () => {
  const html = `<head></head><a href="${marker}en/#x">x</a><script>window.__VP_SITE_DATA__=JSON.parse("{}");</script>`;
  expect(relativeText('en/mentor/a.html', html)).toContain('href="../../en/index.html#x"');
  expect(relativeText('index.html', html)).toContain('new URL("./",location.href)');
  expect(relativeText('en/a.html', html)).toContain('__VP_SITE_DATA__.base=window.bookBase</script>');
});

describe.each(
  [
    { language: 'en', asked: 'split vote', found: '/en/03-raft' },
    { language: 'en', asked: 'commit index', found: '/en/' },
    { language: 'en', asked: 'tombstone', found: '/en/02-consistency' },
    { language: 'ja', asked: 'リーダー選挙', found: '/ja/' },
    { language: 'ja', asked: '線形化可能', found: '/ja/' },
    { language: 'ja', asked: 'ターム', found: '/ja/' },
  ].filter(({ language }) => availableLanguages.some((each) => each === language)),
)('the search, $language', ({ language, asked: query, found: expectedPath }) => {
  test(`finds ${query}`, async () => {
    const index = await indexOf(language);
    const resultPaths = index
      .search(query, { combineWith: 'AND', prefix: true, fuzzy: 0.1 })
      .map(({ id }) => String(id));
    expect(
      resultPaths.some((id) => id.includes(expectedPath)),
      resultPaths.join('\n'),
    ).toBe(true);
  });
});

/** Loads the search index like a browser. */
async function indexOf(language: string): Promise<MiniSearch> {
  const chunk = files().find((path) => path.includes(`@localSearchIndex${language}.`));
  const source = read(chunk ?? '').replaceAll('window.bookBase', JSON.stringify('/'));
  const { default: json } = await import(`data:text/javascript;base64,${Buffer.from(source).toString('base64')}`);
  return MiniSearch.loadJSON(json, {
    fields: ['title', 'titles', 'text'],
    storeFields: ['title', 'titles'],
    tokenize: tokenize,
  });
}

browserSuite(() => folder);
