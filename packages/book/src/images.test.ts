import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import type { Page } from './pages.ts';
import { renderPage } from './render.ts';
import { createDeck } from './slides/from-chapter.ts';
import { markdownOfDeck, renderDeck } from './slides/render.ts';
import { renderTalk } from './slides/talk.ts';

const folder = mkdtempSync(join(tmpdir(), 'weekend-images-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

const page: Page = { language: 'en', part: 'mentor', source: join(folder, 'a.md'), route: 'a.md', title: 'A' };
const chapter: Page = { ...page, source: 'book/en/a.md' };
const photo = Buffer.from([0x89, 0xff, 0]);
const drawing = '<svg xmlns="http://www.w3.org/2000/svg"><style>rect{fill:red}</style><text font-size="2"/></svg>';
for (const name of ['a.png', 'a.JPG', 'R&D (1).jpeg', '写真.png', 'a.gif', 'a.webp', 'a.heic'])
  writeFileSync(join(folder, name), photo);
writeFileSync(join(folder, 'a.svg'), drawing);
writeFileSync(join(folder, 'bare.svg'), drawing.replace(/ xmlns=".*?"/, ''));

const talkWith = (text: string): string => renderTalk(page, `# A\n\n---\n\n## B\n\n${text}\n`);

describe('a talk', () => {
  test.each([
    ['![A "room"](a.png)', 'png'],
    ['![](a.JPG "A title") ', 'jpeg'],
    ['![a](R&D (1).jpeg)', 'jpeg'],
    ['![a](<R&D (1).jpeg>)', 'jpeg'],
    ['![a](a.gif)', 'gif'],
    ['![a](a.webp)', 'webp'],
    ['![w:90](a.png)', 'png'],
    ['- Look: ![a](写真.png)', 'png'],
    ['![a](a.png) ![b](a.JPG)', 'jpeg'],
    ["<img width=90 src='a.png'>", 'png'],
  ])('embeds the photo of %s', (text, type) => {
    const warn = vi.spyOn(console, 'warn');
    expect(talkWith(text).replaceAll("'", '"')).toContain(
      `src="data:image/${type};base64,${photo.toString('base64')}"`,
    );
    expect(warn).not.toHaveBeenCalled();
  });

  test.each(['![bg](a.png)', '![bg right:40%](写真.png)', '![bg fit](<R&D (1).jpeg>)'])(
    'embeds %s as a background',
    (text) => {
      expect(talkWith(text)).toMatch(/<figure style="background-image:url\(&quot;data:image\/\w+;base64,if8A&quot;/);
    },
  );

  test.each(['a.svg', 'bare.svg'])('keeps the styles of %s', (file) => {
    expect(talkWith(`![a](${file})`)).toContain(`<img src="data:image/svg+xml;base64,${btoa(drawing)}"`);
  });

  test('gives our figures the colours of the slide', () => {
    const html = renderTalk(chapter, '![Roles](../../figures/en/roles.svg)');
    expect(html).toContain('<svg role="img" aria-label="Roles"');
    expect(html).not.toContain('prefers-color-scheme');
  });

  test('formats the line below a photo', () => {
    expect(talkWith('![a](a.png)\n**Our** room')).toContain('<strong>Our</strong>');
  });

  test.each([
    ['![a](b.png)', 'b.png is missing', 'src="b.png"'],
    ['![bg](b.png)', 'b.png is missing', 'url(&quot;b.png&quot;)'],
    ['See ![a](b.svg)', 'b.svg is missing', 'src="b.svg"'],
    ['![a](a.heic)', 'a.heic has an unsupported format', 'src="a.heic"'],
  ])('warns of %s, and keeps the address', (text, message, html) => {
    const warn = vi.spyOn(console, 'warn').mockReturnValue();
    expect(talkWith(text)).toContain(html);
    expect(warn.mock.calls).toEqual([[expect.stringContaining(message)]]);
  });

  test.each(['```text\n![a](b.png)\n```', '<!--\n![a](b.png)\n-->', '`![a](b.png)`'])('keeps %j as text', (text) => {
    expect(talkWith(text)).toContain('![a](b.png)');
  });

  test.each(['https://example.org/b.svg', 'https://example.org/b?size=2', '//example.org/b.gif'])(
    'keeps the address %s',
    (address) => {
      expect(talkWith(`![a](${address})`)).toContain(`src="${address}"`);
    },
  );

  test.each([
    ['w:90', 'style="width:90px;"'],
    ['bg right', 'background-image:url(&quot;https://example.org/b.png'],
    ['Flow:1 of bgp', '<div class="picture"><img'],
  ])('places an image with the caption "%s"', (caption, html) => {
    expect(talkWith(`![${caption}](https://example.org/b.png)`)).toContain(html);
  });
});

test.each(['[[figure]]', '![a](a.png)'])('a full deck embeds a photo with %s', (text) => {
  const deck = createDeck(`# A\n\n## B\n\n<!-- slide\n${text}\n-->\n\n![a](a.png)\n`);
  expect(renderDeck(page, markdownOfDeck(deck, page))).toContain('<img src="data:image/png');
});

test('a page of the book embeds a photo, but only from docs', () => {
  const render = (from: Page, text: string): string => renderPage(from, text, { addressOf: () => undefined }).html;
  expect(render(chapter, '![a](../../figures/talk.png)')).toContain('<img src="data:image/png');
  expect(render(page, '![a](a.png)')).toBe('<p>a</p>\n');
});
