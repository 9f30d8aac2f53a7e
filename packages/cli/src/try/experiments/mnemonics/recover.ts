/**
 * Recovers the master secret of a wallet from its mnemonics (SLIP-0039). Everything is given except the interpolation, which is the
 * student's. Accepts exactly as many mnemonics as are needed.
 */
import { Buffer } from 'node:buffer';
import { createHmac, pbkdf2Sync } from 'node:crypto';
import type { Byte, Point } from '@weekend/secret-sharing';
import { type Mnemonic, parseMnemonic, refuse } from './parse.ts';

type Interpolate = (points: readonly Point[], x: Byte) => Byte;

/** The error if the digest at x = 254 does not match the secret at x = 255: a share or the interpolation is wrong. */
class WrongDigest extends Error {
  override name = 'WrongDigest';
}

/** Returns the master secret. Throws `InvalidMnemonics` or `WrongDigest`. */
export function recoverMasterSecret(
  mnemonics: readonly string[],
  passphrase: string,
  interpolate: Interpolate,
): Buffer {
  const parsed = mnemonics.map(parseMnemonic);
  const [first] = parsed;
  if (!first) return refuse('there are no mnemonics');
  const { backup } = first;
  const isOfBackup = (each: Mnemonic) =>
    JSON.stringify(each.backup) === JSON.stringify(backup) && each.value.length === first.value.length;
  if (!parsed.every(isOfBackup)) refuse('they belong to different backups');

  const groups = [...new Set(parsed.map(({ group }) => group))];
  if (groups.length !== backup.groupThreshold) refuse(`${backup.groupThreshold} groups are needed`);
  const secrets = groups.map((x) => {
    const members = parsed.filter(({ group }) => group === x);
    const threshold = members[0]?.memberThreshold ?? 0;
    if (members.some(({ memberThreshold }) => memberThreshold !== threshold))
      refuse('the thresholds of a group differ');
    if (new Set(members.map(({ member }) => member)).size !== threshold || members.length !== threshold)
      refuse(`${threshold} different mnemonics of each group are needed`);
    const shares = members.map(({ member, value }) => ({ x: member, value }));
    return { x, value: recoverSecret(shares, interpolate) };
  });
  return decrypt(Buffer.from(recoverSecret(secrets, interpolate)), passphrase, backup);
}

interface MnemonicShare {
  x: Byte;
  value: readonly Byte[];
}

/**
 * The secret is the value at x = 255. The value at x = 254 contains 4 bytes of its digest, and the key of this digest.
 */
function recoverSecret(shares: readonly MnemonicShare[], interpolate: Interpolate): readonly Byte[] {
  const [first] = shares;
  if (!first) return refuse('there are no shares');
  if (shares.length === 1) return first.value;
  const valueAt = (x: Byte): Byte[] =>
    first.value.map((_, i) =>
      interpolate(
        shares.map((share) => ({ x: share.x, y: share.value[i] as Byte })),
        x,
      ),
    );
  const [secret, confirmation] = [valueAt(255), Buffer.from(valueAt(254))];
  const digest = createHmac('sha256', confirmation.subarray(4)).update(Buffer.from(secret)).digest();
  if (!digest.subarray(0, 4).equals(confirmation.subarray(0, 4))) throw new WrongDigest('the digest is wrong');
  return secret;
}

/** Decrypts the secret with four rounds of a Feistel network, whose function is PBKDF2. */
function decrypt(encrypted: Buffer, passphrase: string, { id, isExtendable, exponent }: Mnemonic['backup']): Buffer {
  const half = encrypted.length / 2;
  const salt = isExtendable ? Buffer.alloc(0) : Buffer.from([...Buffer.from('shamir'), id >> 8, id & 255]);
  let [left, right] = [encrypted.subarray(0, half), encrypted.subarray(half)];
  for (const round of [3, 2, 1, 0]) {
    const password = Buffer.concat([Buffer.from([round]), Buffer.from(passphrase)]);
    const key = pbkdf2Sync(password, Buffer.concat([salt, right]), 2500 * 2 ** exponent, half, 'sha256');
    [left, right] = [right, Buffer.from(left.map((byte, i) => byte ^ (key[i] as Byte)))];
  }
  return Buffer.concat([right, left]);
}
