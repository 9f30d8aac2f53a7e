/** The leader proposes a put without the flags of the client. */
import type { KeyValue } from '@weekend/raft';
import { changeRequests } from '../../mutant-helpers.ts';

export const kvStore: KeyValue = changeRequests((request) =>
  request.ask.kind === 'put' ? { ...request, ask: { ...request.ask, flags: 0 } } : request,
);
