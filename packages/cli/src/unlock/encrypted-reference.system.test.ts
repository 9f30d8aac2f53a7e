/** Tests that only the right key decrypts a reference solution, and that the key can be typed without dashes. */
import { expect, test } from 'vitest';
import { decryptReference, encryptReference, newKey } from './encrypted-reference.ts';

test('only the right key decrypts a reference, in any spelling', () => {
  const key = newKey();
  const sealed = encryptReference('the reference', key);
  expect(decryptReference(sealed, key)).toBe('the reference');
  expect(decryptReference(sealed, ` ${key.toLowerCase().replaceAll('-', ' ')}`)).toBe('the reference');
  expect(decryptReference(sealed, newKey())).toBeUndefined();
  expect(decryptReference(sealed, '')).toBeUndefined();
});

test('the encrypted text is unreadable and differs each time', () => {
  const key = newKey();
  const [one, other] = [encryptReference('grant the vote', key), encryptReference('grant the vote', key)];
  expect(Buffer.from(one.text, 'base64').toString()).not.toContain('vote');
  expect(one.text).not.toBe(other.text);
});

test('a changed text cannot be decrypted', () => {
  const key = newKey();
  const sealed = encryptReference('the reference', key);
  const changed = Buffer.from(sealed.text, 'base64');
  changed[0] = (changed[0] as number) ^ 1;
  expect(decryptReference({ ...sealed, text: changed.toString('base64') }, key)).toBeUndefined();
});
