/**
 * Tests the reference and every variant with the 45 official test cases of SLIP-0039. The test cases lie in a folder beside the
 * repository, which may be missing.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { recoverMasterSecret } from '@weekend/grading/mnemonics';
import type { SecretSharing } from '@weekend/secret-sharing';
import { expect, test } from 'vitest';

type Vector = [name: string, mnemonics: string[], secret: string, rootKey: string];

const file = join(import.meta.dirname, '..', '..', '..', 'shared', 'data', 'slip39', 'vectors.json');
const variants = readdirSync(join(import.meta.dirname, 'variants')).map((name) => `variants/${name}`);

test.each(['secret-sharing.ts', ...variants])(
  '%s gives all 45 published results',
  { tags: ['shared'] },
  async (solution) => {
    const vectors: Vector[] = JSON.parse(readFileSync(file, 'utf8'));
    const { secretSharing }: { secretSharing: SecretSharing } = await import(join(import.meta.dirname, solution));
    const results = vectors.map(([name, mnemonics]) => [name, recover(mnemonics, secretSharing)]);
    expect(results).toHaveLength(45);
    expect(results).toEqual(vectors.map(([name, , secret]) => [name, secret]));
  },
);

/**
 * Returns the recovered master secret in hex, or an empty string if the mnemonics are invalid. The official test cases
 * use the same notation.
 */
function recover(mnemonics: readonly string[], stage: SecretSharing): string {
  try {
    return recoverMasterSecret(mnemonics, 'TREZOR', (points, x) => stage.interpolate(points, x)).toString('hex');
  } catch (error) {
    if (error instanceof Error && /^(InvalidMnemonics|WrongDigest)$/.test(error.name)) return '';
    throw error;
  }
}
