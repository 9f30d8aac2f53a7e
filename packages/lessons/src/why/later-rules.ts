/**
 * Two checkpoints never confirm a write, so no client could see their harm. The rule of their next step is added around the
 * file, because it belongs inside a function that the student has already written.
 */
import { type World, withChanges } from '@weekend/protocol';
import type { KeyValue, Raft, Replication, Stages, State } from '@weekend/raft';
import type { SearchedStage } from '../game/stages.ts';

/** Returns the stages with the rule that lets a write succeed. */
export function withLaterRule(stage: SearchedStage, stages: Stages, references: Stages): Stages {
  if (stage === 'kv-store') return { ...stages, keyValue: withReplies(stages.keyValue) };
  return { ...stages, replication: withCommits(stages.replication, references.replication) };
}

function withCommits(own: Replication, reference: Replication): Replication {
  /** A reply that acknowledges nothing makes the reference count its majority. It works on a copy and sends nothing. */
  function commit(state: State, world: World<Raft>): void {
    if (state.role.kind !== 'leader') return;
    const copy = { ...state, role: structuredClone(state.role) };
    const reply = { kind: 'AppendEntriesReply', term: state.currentTerm, success: true, matchIndex: 0 } as const;
    reference.onAppendEntriesReply(copy, state.peers[0] ?? state.me, reply, withChanges(world, { send: () => {} }));
    state.commitIndex = copy.commitIndex;
  }
  return {
    ...own,
    onAppendEntriesReply(state, from, message, world) {
      own.onAppendEntriesReply(state, from, message, world);
      commit(state, world);
    },
  };
}

function withReplies(own: KeyValue): KeyValue {
  return {
    ...own,
    onRequest(state, from, request, world, propose) {
      const [lastIndex, waiting] = [state.log.length, state.kv.writes.length];
      own.onRequest(state, from, request, world, propose);
      const isForgotten = state.log.length > lastIndex && state.kv.writes.length === waiting;
      if (isForgotten && request.ask.kind !== 'get')
        state.kv.writes.push({ from, id: request.id, index: lastIndex + 1, term: state.currentTerm });
    },
    apply(state, entry, index, world) {
      own.apply(state, entry, index, world);
      for (const { from, id } of state.kv.writes.filter((write) => write.index === index))
        world.send(from, { kind: 'Reply', id, answer: { kind: 'written', done: true, index } });
      state.kv.writes = state.kv.writes.filter((write) => write.index !== index);
    },
  };
}
