import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findShares } from './find-shares.ts';
import { formatShare } from './share-file.ts';

const keys = fc.nat().map((seed) => createHash('sha512').update(String(seed)).digest().subarray(0, 33));

const savers = fc.constantFrom<(text: string) => Buffer>(
  (text) => Buffer.from(text),
  (text) => Buffer.from(`\ufeff${text}`),
  (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le'),
  (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
  (text) => Buffer.from(`Hello\n\n${text.replaceAll(/^/gm, '> ')}\n\nThanks\nAnna\n`),
  (text) =>
    Buffer.from(
      `DKIM-Signature: b=\n ${'Q'.repeat(44)}\nContent-Transfer-Encoding: quoted-printable\n\n${text.replaceAll(/.{30}/g, '$&=\n')}`,
    ),
);

test.each<[string, (base64: string, hex: string) => string, number | undefined]>([
  ['base64', (base64) => base64, undefined],
  ['hex', (_, hex) => hex.toUpperCase(), undefined],
  ['a sentence', (base64) => `鍵は「${base64}」です。`, undefined],
  [
    'Vault’s text',
    (base64) => `\x1b[0mUnseal Key 1: ${base64}\x1b[0m\nToken: hvs.${'a'.repeat(44)}\na key threshold of\n3.`,
    3,
  ],
  [
    'Vault’s JSON',
    (base64, hex) =>
      JSON.stringify({
        recovery_keys_threshold: 0,
        unseal_keys_b64: [base64],
        unseal_keys_hex: [hex],
        unseal_threshold: 4,
      }),
    4,
  ],
])('finds a key in %s, however it was saved', async (_, write, threshold) => {
  await fc.assert(
    fc.property(keys, savers, (key, save) => {
      const found = findShares(save(write(key.toString('base64'), key.toString('hex'))));
      expect(found).toMatchObject({ shares: [{ share: [...key] }], threshold });
    }),
    { seed: 1 },
  );
});

test('reads a share file with any content', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(255), { minLength: 2 }), (share) => {
      const file = Buffer.from(formatShare(share, 1, 5, { secret: '0123abcd', threshold: 3 }));
      expect(findShares(file)).toMatchObject({
        shares: [{ share, secret: '0123abcd', isChanged: false }],
        threshold: 3,
      });
    }),
    { seed: 1, examples: [[[0, 0, 0, 0, 0, 0]]] },
  );
});
