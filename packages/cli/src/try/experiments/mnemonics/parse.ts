/** Reads one mnemonic of SLIP-0039: a share as 20 words or more, with a header and a checksum. */
import { Buffer } from 'node:buffer';
import type { Byte } from '@weekend/secret-sharing';
import { wordNumbers } from './words.ts';

/** The error for mnemonics that are not a valid backup. */
class InvalidMnemonics extends Error {
  override name = 'InvalidMnemonics';
}

export interface Mnemonic {
  /** The header fields that are equal in all mnemonics of a backup. */
  backup: { id: number; isExtendable: boolean; exponent: number; groupThreshold: number; groups: number };
  group: number;
  member: number;
  memberThreshold: number;
  value: readonly Byte[];
}

export function parseMnemonic(mnemonic: string): Mnemonic {
  const numbers = mnemonic
    .split(' ')
    .map((word) => wordNumbers.get(word) ?? refuse(`"${word}" is not in the word list`));
  if (numbers.length < 20) refuse('a mnemonic has at least 20 words');
  const bits = (list: readonly number[]): string => list.map((each) => each.toString(2).padStart(10, '0')).join('');
  const header = bits(numbers.slice(0, 4));
  const field = (start: number, length: number): number => Number.parseInt(header.slice(start, start + length), 2);
  const isExtendable = field(15, 1) === 1;
  if (checksum(isExtendable ? 'shamir_extendable' : 'shamir', numbers) !== 1) refuse('the checksum is wrong');
  const backup = {
    id: field(0, 15),
    isExtendable,
    exponent: field(16, 4),
    groupThreshold: field(24, 4) + 1,
    groups: field(28, 4) + 1,
  };
  if (backup.groupThreshold > backup.groups) refuse('the threshold is larger than the number of groups');
  return {
    backup,
    group: field(20, 4),
    member: field(32, 4),
    memberThreshold: field(36, 4) + 1,
    value: withoutPadding(bits(numbers.slice(4, -3))),
  };
}

export function refuse(why: string): never {
  throw new InvalidMnemonics(why);
}

/**
 * Removes the padding and returns the bytes of the value. Each word has 10 bits, so up to 8 bits before the value are
 * unused. They must be 0.
 */
function withoutPadding(bits: string): Byte[] {
  const padding = bits.length % 16;
  if (padding > 8 || bits.slice(0, padding).includes('1')) refuse('the padding is wrong');
  return (bits.slice(padding).match(/.{8}/g) ?? []).map((byte) => Number.parseInt(byte, 2));
}

/** RS1024, a Reed-Solomon code over GF(1024). Returns 1 if the checksum is correct. */
function checksum(prefix: string, numbers: readonly number[]): number {
  let sum = 1;
  for (const value of [...Buffer.from(prefix), ...numbers]) {
    const high = sum >> 20;
    sum = ((sum & 0xfffff) << 10) ^ value;
    for (const [bit, generator] of generators.entries()) if ((high >> bit) & 1) sum ^= generator;
  }
  return sum;
}

const generators = [
  0xe0e040, 0x1c1c080, 0x3838100, 0x7070200, 0xe0e0009, 0x1c0c2412, 0x38086c24, 0x3090fc48, 0x21b1f890, 0x3f3f120,
];
