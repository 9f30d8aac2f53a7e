/**
 * Formats and parses share files. A file contains the share in Vault's format, and above it a line with the data that `combine`
 * needs to detect mistakes. The checksum is calculated from the share, so it reveals nothing about the secret.
 */
import { createHash } from 'node:crypto';
import type { Share } from '@weekend/secret-sharing';

interface ShareInfo {
  /** A random id, the same in all shares of one secret. */
  secret: string;
  threshold: number;
}

export interface ParsedShare {
  share: Share;
  /** The secret's id, from the line above the share. Missing if the text does not contain this line. */
  secret?: string;
  isChanged: boolean;
}

export const formatShare = (share: Share, number: number, count: number, { secret, threshold }: ShareInfo): string =>
  [
    `Secret ${secret}, share ${number} of ${count}, checksum ${checksum(secret, share)}. Any ${threshold} shares recover it.`,
    `Unseal Key ${number}: ${Buffer.from(share).toString('base64')}`,
    '',
  ].join('\n');

/** Matches the line above a share. */
export const headerPattern: string = String.raw`Secret (?<secret>[0-9a-f]{8}), share \d+ of \d+, checksum (?<expected>[0-9a-f]{8})\.\s+Any\s+\d+\s+shares\s+recover\s+it`;

/** Decodes a share. `header`: the groups of `headerPattern`, if the text has this line. */
export function parseShare(encoded: string, header: Record<string, string> | undefined): ParsedShare {
  const share = [...Buffer.from(encoded, !header && isHex(encoded) ? 'hex' : 'base64')];
  if (!header) return { share, isChanged: false };
  const { secret = '', expected } = header;
  return { share, secret, isChanged: checksum(secret, share) !== expected };
}

/** Hex is also valid base64. But base64 with more than four characters almost never looks like hex. */
const isHex = (text: string): boolean =>
  text.length > 4 && text.length % 2 === 0 && /^([0-9a-f]+|[0-9A-F]+)$/.test(text);

const checksum = (secret: string, share: Share): string =>
  createHash('sha256').update(secret).update(Buffer.from(share)).digest('hex').slice(0, 8);
