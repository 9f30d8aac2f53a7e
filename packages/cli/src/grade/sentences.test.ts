import { expect, test } from 'vitest';
import { wrapSentences } from './sentences.ts';

const text = 'n1 is a leader. It has 2.5 ms left. It sends nothing.';

test('a line breaks between sentences, and inside one only if it is too long', () => {
  expect(wrapSentences(text, '1 ', 42)).toEqual(['1 n1 is a leader. It has 2.5 ms left.', '  It sends nothing.']);
  expect(wrapSentences('One two three. Four.', '', 9)).toEqual(['One two', 'three.', 'Four.']);
  expect(wrapSentences('起動します。停止します。', '', 16)).toEqual(['起動します。', '停止します。']);
});
