/** Values that several mistakes of stage 09 use. */
import type { Values } from '../../../texts/values.ts';

export type Accused = Values<'node' | 'target' | 'status'>;
export type Listed = Values<'node' | 'member' | 'status'>;
export type Relayed = Values<'node' | 'requester' | 'target'>;
export type Statement = Values<'status', 'incarnation'>;
export type Transmitted = Values<'node' | 'update', 'times' | 'limit'>;
export type Waited = Listed & { periods: number };

/** Returns, for example, `suspect (incarnation 3)`. */
export const stated = ({ status, incarnation }: Statement = { status: 'unknown', incarnation: 0 }): string =>
  status === 'unknown' ? status : `${status} (incarnation ${incarnation})`;

/** An entry, an update about the same member, the entry afterwards, and the one of the first two that should have won. */
export type Contest = Record<'known' | 'heard' | 'result' | 'expected', Statement>;

/** Returns why `expected` wins: the update has a newer or an older incarnation, or the status decides. */
export function whyItWins({ known, heard, expected }: Contest): 'newer' | 'older' | 'left' | 'later' {
  if (heard.incarnation !== known.incarnation) return heard.incarnation > known.incarnation ? 'newer' : 'older';
  return expected.status === 'left' ? 'left' : 'later';
}

/** Returns whether the entry is now neither the old one nor the update. */
export const isMixed = ({ known, heard, result }: Contest): boolean =>
  ![known, heard].map(stated).includes(stated(result));
