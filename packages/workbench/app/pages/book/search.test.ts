import { expect, test } from 'vitest';
import { createSearch } from './search.ts';

const filler = 'Some other words. '.repeat(20);
const texts = {
  'mentor-04-class': 'commitIndex commitIndex',
  '03-raft': `Replies determine the commit of an index. ${filler} The commitIndex of a term. ${filler} 過半数の票`,
  '04-store': 'A team.',
};
const search = createSearch(
  Object.entries(texts).map(([id, text]) => ({ id, title: '', html: '', sections: [{ id: 'a', title: '', text }] })),
);

test('lists the book before the guide, and similar words only without an exact match', () => {
  expect(search('commitIndex').map(({ id }) => id)).toEqual(['03-raft/a', 'mentor-04-class/a']);
  expect(search('team').map(({ id }) => id)).toEqual(['04-store/a']);
  expect(search('(*')).toEqual([]);
});

test.for([
  ['commitIndex', 'commitIndex'],
  ['COMMITINDEX(', 'commitIndex'],
  ['comitindex', 'commitIndex'],
  ['other words', 'other words'],
  ['過半数', '過半数'],
] as const)('the excerpt for %s marks %s', ([query, word]) => {
  expect(search(query)[0]?.excerpt[1]).toBe(word);
});

test('prefers a word to the middle of another word', () => {
  expect(search('term')[0]?.excerpt[0]).toMatch(/commitIndex of a $/);
});

test('lists the definition of a name before a section that uses the name more often', () => {
  const sections = [
    { id: 'use', title: '', text: 'commitIndex commitIndex' },
    { id: 'definition', title: '', text: `commitIndex ${filler}` },
  ];
  function findFirst(name: string): string | undefined {
    const html = `<h2 id="raft/use"></h2><code>commitIndex</code><h2 id="raft/definition"></h2>${name}`;
    return createSearch([{ id: 'raft', title: '', html, sections }])('commitIndex')[0]?.id;
  }
  expect(findFirst('<strong><code>commitIndex</code></strong>')).toBe('raft/definition');
  expect(findFirst('<code>commitIndex</code>')).toBe('raft/use');
});

test.for([
  ['A follower doesn’t overwrite committed entries, ', /^… (A|follower|doesn’t|overwrite|committed|entries,) /],
  ['リーダーはスナップショットをフォロワーに送信、', /^… (リーダー|は|スナップ|ショット|を|フォロワー|に|送信)/],
] as const)('an excerpt of %j begins at a word', ([sentence, start]) => {
  for (let shift = 0; shift < sentence.length; shift++) {
    const text = `${sentence.repeat(5)}${sentence.slice(0, shift)} quorum of Promise<T> ${filler}`;
    const [found] = createSearch([{ id: 'a', title: '', html: '', sections: [{ id: 'a', title: '', text }] }])(
      'quorum',
    );
    expect(found?.excerpt).toEqual([
      expect.stringMatching(start),
      'quorum',
      expect.stringMatching(/^ of Promise<T> .*(Some|other|words\.) …$/),
    ]);
  }
});
