/**
 * Encrypts the reference solutions in a kit, which is a student's folder that needs no network. The mentor can give a
 * student the key of a stage.
 */
import { createCipheriv, createDecipheriv, randomBytes, scryptSync } from 'node:crypto';
import { generateCode, normalizeCode } from '@weekend/system/terminal/join-code';

export interface EncryptedReference {
  salt: string;
  iv: string;
  tag: string;
  text: string;
}

/**
 * Returns a key of 59 random bits. They are enough, because the slow hash function scrypt makes each guess expensive.
 */
export const newKey = (): string => generateCode(12);

export function encryptReference(text: string, key: string): EncryptedReference {
  const [salt, iv] = [randomBytes(16), randomBytes(12)];
  const cipher = createCipheriv('aes-256-gcm', deriveKey(key, salt), iv);
  const sealed = Buffer.concat([cipher.update(text, 'utf8'), cipher.final()]);
  return { salt: base64(salt), iv: base64(iv), tag: base64(cipher.getAuthTag()), text: base64(sealed) };
}

/** Decrypts a reference solution. Returns undefined if the key is wrong. */
export function decryptReference({ salt, iv, tag, text }: EncryptedReference, key: string): string | undefined {
  const decipher = createDecipheriv('aes-256-gcm', deriveKey(key, bytes(salt)), bytes(iv));
  decipher.setAuthTag(bytes(tag));
  try {
    return Buffer.concat([decipher.update(bytes(text)), decipher.final()]).toString('utf8');
  } catch {
    return undefined;
  }
}

const deriveKey = (key: string, salt: Buffer): Buffer =>
  scryptSync(normalizeCode(key), salt, 32, { N: 2 ** 15, maxmem: 64 * 1024 * 1024 });

const base64 = (bytes: Buffer): string => bytes.toString('base64');

const bytes = (text: string): Buffer => Buffer.from(text, 'base64');
