/** Tests the days, the titles and the links in the index of the slides. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import { readPage, talkPages } from '../pages.ts';
import { groupByDay, writeIndex } from './index-page.ts';

test('a talk belongs to the day of its first link, and a talk without a link comes last', () => {
  const [a, b, c, d] = [{ source: 'a.md' }, { source: 'b.md' }, { source: 'c.md' }, { source: 'd.md' }];
  const sheets =
    '## Monday morning\ntalks/c.md\n## Monday afternoon\ntalks/b.md\n## May\n### 1st\n### 2nd\ntalks/d.md talks/c.md';
  expect([...groupByDay([a, b, c, d], sheets)]).toEqual([
    ['Monday', [c, b]],
    ['May · 2nd', [d]],
    ['', [a]],
  ]);
});

test.for([
  ['en', 'Saturday', 'Electing a leader'],
  ['ja', '土曜日', 'リーダーを選ぶ'],
] as const)('the index in %s has four days, and no dead link', { tags: ['house-rules'] }, ([language, day, title]) => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, '03-raft.pdf'), '');
  writeIndex(folder, language, talkPages());

  const html = readFileSync(join(folder, 'index.html'), 'utf8');
  const days = html.match(/<h3>.*?<\/ul>/gs) ?? [];
  expect(days.map((each) => each.match(/<li>/g)?.length)).toEqual([5, 3, 2, 2]);
  expect(days[0]).toMatch(new RegExp(`<h3>${day}</h3>.*>${title}<`, 's'));
  expect(html.match(/[\w-]+\.pdf|index\.html/g)).toEqual(['03-raft.pdf']);
});

test.for(['en', 'ja'] as const)(
  'the index in %s lists all talks in the order of the run sheets',
  { tags: ['house-rules'] },
  (language) => {
    const folder = temporaryFolder();
    writeIndex(folder, language, talkPages());
    const planned = new Set(readPage({ source: `mentor/${language}/01-timetable.md` }).match(/(?<=\(talks\/)[\w-]+/g));
    const listed = readFileSync(join(folder, 'index.html'), 'utf8').match(/(?<=href=")[\w-]+(?<!-all)(?=\.html)/g);
    expect(listed).toEqual([...planned]);
  },
);
