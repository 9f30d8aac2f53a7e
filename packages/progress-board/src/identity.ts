/**
 * Identifies the students of a board without accounts. Each computer creates a key pair. A student with the board's code
 * registers a public key, and later reports are signed with the private key. No secret crosses the network, and no student can
 * report for another.
 */

import { createHmac, createPublicKey, generateKeyPairSync, sign, timingSafeEqual, verify } from 'node:crypto';
import type { Keys } from '@weekend/workshop/workspace/board-login';

/** The length of the board's code. 39 bits are enough, because guesses are limited by the rate limit. */
export const codeLength = 8;

export function newKeys(): Keys {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519');
  return {
    publicKey: publicKey.export({ type: 'spki', format: 'der' }).toString('base64url'),
    privateKey: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
  };
}

export const createSignature = (text: string, { privateKey }: Keys): string =>
  sign(null, Buffer.from(text), privateKey).toString('base64url');

export function isSignedBy(publicKey: string, text: string, signature: string): boolean {
  const key = createPublicKey({ key: Buffer.from(publicKey, 'base64url'), format: 'der', type: 'spki' });
  return verify(null, Buffer.from(text), key, Buffer.from(signature, 'base64url'));
}

/** Returns whether the text is a public key from `newKeys`. */
export function isPublicKey(text: unknown): text is string {
  if (typeof text !== 'string' || !/^[\w-]{59}$/.test(text)) return false;
  try {
    const der = Buffer.from(text, 'base64url');
    const { asymmetricKeyType } = createPublicKey({ key: der, format: 'der', type: 'spki' });
    return asymmetricKeyType === 'ed25519' && der.toString('base64url') === text;
  } catch {
    return false;
  }
}

/** Returns a proof that the sender of this name and key knows the board's code. */
export function createJoinProof(code: string, board: string, name: string, publicKey: string): string {
  return createHmac('sha256', code)
    .update(JSON.stringify([board, name, publicKey]))
    .digest('base64url');
}

export function isEqualSecret(one: string, other: string): boolean {
  const [a, b] = [Buffer.from(one), Buffer.from(other)];
  return a.length === b.length && timingSafeEqual(a, b);
}
