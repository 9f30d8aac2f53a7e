/** Values that several mistakes of stage 09 use. */
import type { Values } from '../../raft/texts/values.ts';

export type Accused = Values<'node' | 'target' | 'status'>;
export type Listed = Values<'node' | 'member' | 'status'>;
export type Relayed = Values<'node' | 'requester' | 'target'>;
export type Statement = Values<'status', 'incarnation'>;
export type Transmitted = Values<'node' | 'update', 'times' | 'limit'>;
export type Waited = Listed & { periods: number };

/** Returns, for example, `suspect (incarnation 3)`. */
export const stated = ({ status, incarnation }: Statement = { status: 'unknown', incarnation: 0 }): string =>
  status === 'unknown' ? status : `${status} (incarnation ${incarnation})`;
