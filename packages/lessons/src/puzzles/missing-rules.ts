/**
 * Nodes that break one rule. Each changes the input or the result of a reference handler, so this file shows no line of a
 * solution.
 */
import { type World, withChanges } from '@weekend/protocol';
import { type Raft, replaceAfter, type Stages, type State, termAt } from '@weekend/raft';

/** Returns the reference stages with some handlers replaced. */
export type RemoveRule = (references: Stages) => Stages;

export const changing =
  <Slot extends 'election' | 'replication' | 'keyValue'>(
    slot: Slot,
    change: (reference: Stages[Slot]) => Partial<Stages[Slot]>,
  ): RemoveRule =>
  (references) => ({ ...references, [slot]: { ...references[slot], ...change(references[slot]) } });

export const votesAgain = changing('election', (reference) => ({
  onRequestVote(state, from, message, world) {
    state.votedFor = null;
    reference.onRequestVote(state, from, message, world);
  },
}));

export const forgetsVote = changing('election', (reference) => ({
  onRequestVote: (state, from, message, world) =>
    reference.onRequestVote(state, from, message, withChanges(world, { save: () => {} })),
}));

export const countsLateVotes = changing('election', (reference) => ({
  onRequestVoteReply: (state, from, message, world) =>
    reference.onRequestVoteReply(state, from, { ...message, term: state.currentTerm }, world),
}));

export const ignoresLogs = changing('election', (reference) => ({
  onRequestVote: (state, from, message, world) =>
    reference.onRequestVote(state, from, { ...message, lastLogTerm: Number.MAX_SAFE_INTEGER }, world),
}));

export const ignoresPreviousTerm = changing('replication', (reference) => ({
  onAppendEntries(state, from, message, world) {
    const prevLogTerm = termAt(state.log, message.prevLogIndex) ?? message.prevLogTerm;
    reference.onAppendEntries(state, from, { ...message, prevLogTerm }, world);
  },
}));

export const keepsConflicts = changing('replication', (reference) => ({
  onAppendEntries(state, from, message, world) {
    const entries = message.entries.map((entry, i) => state.log[message.prevLogIndex + i] ?? entry);
    reference.onAppendEntries(state, from, { ...message, entries }, world);
  },
}));

export const alwaysTruncates = changing('replication', (reference) => ({
  onAppendEntries(state, from, message, world) {
    const send: World<Raft>['send'] = (to, reply) => {
      if (reply.kind === 'AppendEntriesReply' && reply.success)
        world.save({ log: replaceAfter(state.log, reply.matchIndex, []) });
      world.send(to, reply);
    };
    reference.onAppendEntries(state, from, message, withChanges(world, { send }));
  },
}));

export const commitsOlderTerms = changing('replication', (reference) => ({
  onAppendEntriesReply(state, from, message, world) {
    const { log } = state;
    if (message.success) state.log = log.map((entry) => ({ ...entry, term: state.currentTerm }));
    reference.onAppendEntriesReply(state, from, message, world);
    state.log = log;
  },
}));

export const readsWithoutAsking = changing('keyValue', (reference) => ({
  onRequest(state, from, request, world, propose) {
    const { ask } = request;
    const isLocal = ask.kind === 'get' && state.role.kind === 'leader';
    reference.onRequest(
      state,
      from,
      isLocal ? { ...request, ask: { ...ask, mode: 'stale' } } : request,
      world,
      propose,
    );
  },
}));

export const appliesEveryCopy = changing('keyValue', (reference) => ({
  apply(state, entry, index, world) {
    state.kv.machine.sessions = [];
    reference.apply(state, entry, index, world);
  },
}));

/** Lets the reference decide about a change of the members on a state in which some fields are replaced. */
const changingMembers =
  (replace: (state: State) => Partial<State>): RemoveRule =>
  ({ membership: reference, ...others }) => ({
    ...others,
    membership: reference && {
      ...reference,
      onChangeMembers: (state, ...rest) => reference.onChangeMembers({ ...state, ...replace(state) }, ...rest),
    },
  });

export const overlapsChanges = changingMembers(({ configurations }) => ({
  configurations: configurations.map((each) => ({ ...each, index: 0 })),
}));

export const changesTooEarly = changingMembers(({ log, commitIndex }) => ({
  currentTerm: termAt(log, commitIndex) ?? 0,
}));
