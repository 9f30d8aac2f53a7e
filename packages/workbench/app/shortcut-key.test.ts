import { expect, test } from 'vitest';
import { shortcutKey } from './shortcut-key.ts';

test.each([
  ['Russian', 'ы', 'KeyS', 's'],
  ['Greek', 'σ', 'KeyS', 's'],
  ['Hindi', 'े', 'KeyS', 's'],
  ['Korean', 'ㄴ', 'KeyS', 's'],
  ['an input method', 'Process', 'KeyS', 's'],
  ['Dvorak', 's', 'Semicolon', 's'],
  ['Dvorak', 'o', 'KeyS', 'o'],
  ['French', '?', 'KeyM', '?'],
  ['German', 'ö', 'Semicolon', 'ö'],
  ['any layout', 'Home', 'Home', 'Home'],
])('%s: %s at %s is the shortcut %s', (_, key, code, expected) => {
  expect(shortcutKey({ key, code })).toBe(expected);
});
