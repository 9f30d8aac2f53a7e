/** Pads the checksum when it writes, but not when it compares. So it ignores a good record whose checksum begins with 0. */
import { crc32 } from '@weekend/log-store';
import { bodyOf, recordCalls, sumOf } from '../../mutant-helpers.ts';

export const logStore = recordCalls(
  (body) => `${sumOf(body)}${body}`,
  (value) => (value.slice(0, 8) === crc32(bodyOf(value)).toString(16) ? bodyOf(value) : undefined),
);
