/** The instructions of stage 05 that only a later step would test. */
import type { Command, KeyValue } from '@weekend/raft';
import { ofKind } from '../../raft/messages.ts';
import { followerWith, leaderWith } from '../../raft/step-states.ts';
import type { Instruction } from '../../step-notes.ts';
import { get, put } from '../client-requests.ts';

const id = { session: null, seq: 1 };

export const forgetsWriter: readonly Instruction<KeyValue>[] = [
  {
    id: 'writer-removed',
    observe(stage, world) {
      const [state, write] = [leaderWith(4), put('x', 'a')];
      stage.onRequest(state, 'c1', { kind: 'Request', id, ask: write }, world, () => 4);
      stage.apply(state, { term: 2, command: { kind: 'write', id, write } }, 4, world);
      return state.kv.writes.length;
    },
    expected: 0,
  },
];

export const waitsWithReads: readonly Instruction<KeyValue>[] = [
  {
    id: 'read-refused',
    observe(stage, world) {
      stage.onRequest(followerWith([]), 'c1', { kind: 'Request', id, ask: get('x', 'consistent') }, world, () => null);
      return ofKind('Reply', world.sends).map(({ message }) => message.answer.kind);
    },
    expected: ['not-leader'],
  },
  {
    id: 'first-no-op',
    observe(stage, world) {
      const proposed: Command[] = [];
      stage.onElected(leaderWith(4), world, (command) => 3 + proposed.push(command));
      return proposed.map(({ kind }) => kind);
    },
    expected: ['no-op'],
  },
];
