/** The experiment of stage 11: recovers the official test wallets of SLIP-0039. A wrong `interpolate` fails their digests. */

import type { SecretSharing } from '@weekend/secret-sharing';
import { recoverMasterSecret } from './mnemonics/recover.ts';
import { vectors } from './mnemonics/words.ts';

export function* recoverWallets(stage: Pick<SecretSharing, 'interpolate'>): Generator<string> {
  // Invalid backups have no secret, and a single mnemonic needs no interpolation.
  for (const [name, mnemonics] of vectors.filter(([, shares, secret]) => secret !== '' && shares.length > 1))
    yield `${name}\n  ${recoverMasterSecret(mnemonics, 'TREZOR', stage.interpolate.bind(stage)).toString('hex')}`;
}
