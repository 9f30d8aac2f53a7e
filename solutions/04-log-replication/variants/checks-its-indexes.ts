/** Keeps a copy of `nextIndex` and `matchIndex`, and throws if code outside its handlers has changed them. */
import { findDifference } from '@weekend/protocol';
import type { Replication, State } from '@weekend/raft';
import { logReplication as reference } from '../log-replication.ts';

type WithCopy = State & { indexes?: object[] };

const indexesOf = ({ role }: State): object[] =>
  role.kind === 'leader' ? [{ ...role.nextIndex }, { ...role.matchIndex }] : [];

function withCopy<Result>(state: WithCopy, result: Result): Result {
  state.indexes = indexesOf(state);
  return result;
}

export const logReplication: Replication = {
  ...reference,
  onElected: (state, ...rest) => withCopy(state, reference.onElected(state, ...rest)),
  onCommand: (state, ...rest) => withCopy(state, reference.onCommand(state, ...rest)),
  onAppendEntriesReply: (state, ...rest) => withCopy(state, reference.onAppendEntriesReply(state, ...rest)),
  sendEntries(state: WithCopy, peer, world) {
    if (state.role.kind === 'leader' && findDifference(state.indexes, indexesOf(state), 'indexes'))
      throw new Error('An index has changed');
    withCopy(state, reference.sendEntries(state, peer, world));
  },
};
