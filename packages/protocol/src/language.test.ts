import { expect, test } from 'vitest';
import { completeTranslation } from './language.ts';

const en = { title: 'Votes', unit: 's', hints: ['a', 'b'], mistakes: { old: () => 'old', added: () => 'added' } };

test('English replaces only the missing texts, at each depth', () => {
  const old = () => '古い';
  expect(completeTranslation(en, { unit: '', hints: ['あ'], mistakes: { old } })).toEqual({
    title: 'Votes',
    unit: '',
    hints: ['あ'],
    mistakes: { old, added: en.mistakes.added },
  });
  expect(en.mistakes.old()).toBe('old');
});

test('a catalogue without a translation stays English', () => {
  expect(completeTranslation(en, undefined)).toBe(en);
});
