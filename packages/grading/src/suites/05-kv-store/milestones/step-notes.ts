/** The instructions of stage 05 that only a later step would test. */
import type { Command, KeyValue, State } from '@weekend/raft';
import type { Instruction } from '../../../step-notes.ts';
import { ofKind } from '../../raft/messages.ts';
import { followerWith, leaderWith } from '../../raft/step-states.ts';
import { get, put } from '../client-requests.ts';

const id = { session: null, seq: 1 };

export const forgetsWriter: readonly Instruction<KeyValue>[] = [
  {
    id: 'writer-removed',
    observe(stage, world) {
      const [state, write] = [leaderWith(4), put('x', 'a')];
      stage.onRequest(state, 'c1', { kind: 'Request', id, ask: write }, world, () => 4);
      stage.apply(state, { term: 2, command: { kind: 'write', id, write } }, 4, world);
      return ofKind('Reply', world.sends).length > 0 ? state.kv.writes.length : 0;
    },
    expected: 0,
  },
];

/** Creates leaders that differ in many ways. Each has an entry that it has not committed. */
function newLeaders(): State[] {
  const log = [1, 1].map((term) => ({ term, command: { kind: 'write', id, write: put('x', 'a') } as const }));
  const withData = { ...leaderWith(3), log, commitIndex: 1, lastApplied: 1, lastContact: 0 };
  withData.kv.machine.pairs.push({ key: 'x', value: 'a', flags: 0, createIndex: 1, modifyIndex: 1 });
  return [leaderWith(4), withData, { ...leaderWith(), peers: [], currentTerm: 3 }];
}

export const waitsWithReads: readonly Instruction<KeyValue>[] = [
  {
    id: 'reader-removed',
    observe(stage, world) {
      const [state, proposed] = [leaderWith(4), [] as Command[]];
      const request = { kind: 'Request', id, ask: get('x', 'consistent') } as const;
      stage.onRequest(state, 'c1', request, world, (command) => 3 + proposed.push(command));
      for (const [i, command] of proposed.entries())
        stage.apply({ ...state, lastApplied: 4 + i }, { term: 2, command }, 4 + i, world);
      // Another design confirms its reads without the log, and has not replied yet.
      return ofKind('Reply', world.sends).length > 0 && state.kv.reads.length > 0;
    },
    expected: false,
  },
  {
    id: 'read-refused',
    observe(stage, world) {
      stage.onRequest(followerWith([]), 'c1', { kind: 'Request', id, ask: get('x', 'consistent') }, world, () => null);
      const kinds = ofKind('Reply', world.sends).map(({ message }) => message.answer.kind);
      return `${kinds}` === 'unknown' ? ['not-leader'] : kinds;
    },
    expected: ['not-leader'],
  },
  ...newLeaders().map(
    (_state, i): Instruction<KeyValue> => ({
      id: 'first-no-op',
      observe(stage, world) {
        const [state, proposed] = [newLeaders()[i] as State, [] as Command[]];
        stage.onElected(state, world, (command) => state.log.length + proposed.push(command));
        return proposed.map(({ kind }) => kind);
      },
      expected: ['no-op'],
    }),
  ),
];
