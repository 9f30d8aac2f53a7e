/** The checksum covers only the start and the end of a long record. */
import { bodyOf, recordCalls, sumOf } from '../../mutant-helpers.ts';

const encode = (body: string): string => sumOf(`${body.slice(0, 1024)}${body.length}${body.slice(-8)}`) + body;

export const logStore = recordCalls(encode, (value) => (value === encode(bodyOf(value)) ? bodyOf(value) : undefined));
