/** Tests the recovery with the 45 official test cases of SLIP-0039. */
import { interpolate } from '@weekend/secret-sharing/field';
import { expect, test } from 'vitest';
import { recoverMasterSecret } from './recover.ts';
import { vectors } from './words.ts';

test('gives all published results', () => {
  const results = vectors.map(([name, mnemonics]) => [name, recover(mnemonics)]);
  expect(results).toHaveLength(45);
  expect(results).toEqual(vectors.map(([name, , secret]) => [name, secret]));
});

/**
 * Returns the recovered master secret in hex, or an empty string if the mnemonics are invalid. The official test cases
 * use the same notation.
 */
function recover(mnemonics: readonly string[]): string {
  try {
    return recoverMasterSecret(mnemonics, 'TREZOR', interpolate).toString('hex');
  } catch (error) {
    if (error instanceof Error && /^(InvalidMnemonics|WrongDigest)$/.test(error.name)) return '';
    throw error;
  }
}
