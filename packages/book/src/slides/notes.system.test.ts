/** Tests the speaker's notes in the HTML of a deck. */
import { expect, test } from 'vitest';
import { type Page, pages, readPage, talkPages } from '../pages.ts';
import { createDeck } from './from-chapter.ts';
import { markdownOfDeck, renderDeck } from './render.ts';
import { renderTalk } from './talk.ts';

const chapters = pages().filter(({ part }) => part === 'chapter');

const findNotes = (deck: string): string[] =>
  [...deck.matchAll(/<aside class="notes">(.*?)<\/aside>/gs)].map(([, html = '']) => html.trim());

const renderChapter = (page: Page, text: string): string => renderDeck(page, markdownOfDeck(createDeck(text), page));

test.each([
  ['an option', 'Run `workbench --open` or --plain.', '<p>Run <code>workbench --open</code> or --plain.</p>'],
  ['emphasis', 'A **term** is *new*.', '<p>A <strong>term</strong> is <em>new</em>.</p>'],
  ['links', '[a](a.md#b) [c](https://example.org)', '<p>a <a href="https://example.org">c</a></p>'],
  ['an arrow', 'a --> b, `c --> d`', '<p>a --&gt; b, <code>c --&gt; d</code></p>'],
  ['HTML', 'A <script>a</script>', '<p>A &lt;script&gt;a&lt;/script&gt;</p>'],
  ['comments', '<!-- terminal -->\nRun it.\n<!-- /terminal -->', '<p>Run it.</p>'],
  ['Japanese paragraphs', '何が、\nどの順に\n\nいつ\n言われ\nたか', '<p>何が、どの順に</p>\n<p>いつ言われたか</p>'],
  ['a Japanese list', '- ログと\n  状態。\n- 任期', '<ul>\n<li>ログと状態。</li>\n<li>任期</li>\n</ul>'],
])('renders a section with %s', (_name, section, html) => {
  const chapter = `# A\n\n## B\n\n<!-- slide\n- a point\n-->\n\n${section}\n`;
  expect(findNotes(renderChapter(chapters[0] as Page, chapter))).toEqual(['', html]);
});

test('each line of a talk’s notes stays on its own line', () => {
  const deck = renderTalk(talkPages()[0] as Page, '# A\n\n<!--\n話す：`log` です。\n答え：一つ。\n-->\n');
  expect(findNotes(deck)).toEqual(['<p>話す：<code>log</code> です。<br>\n答え：一つ。</p>']);
});

test.each([...chapters, ...talkPages()])('the notes of $source show no Markdown', { tags: ['house-rules'] }, (page) => {
  const deck = page.part === 'chapter' ? renderChapter(page, readPage(page)) : renderTalk(page);
  const text = findNotes(deck)
    .join('\n')
    .replaceAll(/<code>.*?<\/code>/gs, '');
  expect(text).toContain('<p>');
  expect(text.match(/.{0,30}(`|\*\*|\]\().{0,30}/g)).toBeNull();
});
