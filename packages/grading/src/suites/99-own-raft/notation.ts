/** Names a client or a request in the text of a failure. */
import type { Address } from '@weekend/protocol';
import { formatRequest } from '@weekend/trace-view/text';
import type { Request } from '../../../../../solutions/99-own-raft/own-raft.ts';

/** Returns `c1` for each address of client 1. */
export const nameAddress = (address: Address): string => address.replace(/\.\d+$/, '');

/** Adds the client, because two gets look the same. */
export const nameRequest = (request: Request): string => `\`${formatRequest(request)}\` (c${request.client})`;
