/**
 * Figure 2's "Rules for Servers": which event calls which of your handlers.
 *
 * The handlers decide, and this file calls them in a fixed order. So a handler can rely on two things: a newer term has been adopted
 * before it sees the message, and the entries that it commits are applied after it returns, once and in the order of the log.
 *
 * For example, a candidate of term 3 receives an AppendEntries of term 4:
 *
 *     onNewerTerm       stage 03: it becomes a follower of term 4
 *     onLeaderHeard     stage 03: it notes the leader, and restarts its election timer
 *     onAppendEntries   stage 04: it stores the entries, and raises commitIndex from 5 to 7
 *     apply, apply      stage 05: it applies entries 6 and 7
 */
import { replyAddress } from './kv/key-names.ts';
import { noticeRole, proposing, type Rules } from './rules.ts';
import { electionTimeout, heartbeatInterval } from './timing.ts';

export const figure2: Rules = {
  /** §5.2: a node starts as a follower and waits for a leader. */
  start({ world }) {
    world.setTimer('election', electionTimeout.min, electionTimeout.max);
  },

  /** §5.1: a newer term is processed first, in requests and in replies. */
  receive(node, from, message) {
    const { stages, rules, state, world } = node;
    if (message.kind === 'RequestVote' && stages.election.disregards?.(state, from, message, world)) return;
    if ('term' in message && message.term > state.currentTerm)
      noticeRole(node, () => stages.election.onNewerTerm(state, message.term, world));
    noticeRole(node, () => rules.deliver(node, from, message));
    rules.applyCommitted(node);
  },

  /** Passes a message to its stage. */
  deliver(node, from, message) {
    const { state, world } = node;
    const { election, replication, keyValue } = node.stages;
    switch (message.kind) {
      case 'RequestVote':
        return election.onRequestVote(state, from, message, world);
      case 'RequestVoteReply':
        return election.onRequestVoteReply(state, from, message, world);
      case 'PreVote':
        return election.onPreVote?.(state, from, message, world);
      case 'PreVoteReply':
        return election.onPreVoteReply?.(state, from, message, world);
      case 'AppendEntries':
        election.onLeaderHeard(state, from, message.term, world);
        if (message.term === state.currentTerm) state.lastContact = world.now;
        return replication.onAppendEntries(state, from, message, world);
      case 'AppendEntriesReply':
        return replication.onAppendEntriesReply(state, from, message, world);
      case 'Request':
        return keyValue.onRequest(state, replyAddress(from, message), message, world, proposing(node));
      case 'ConfirmLeader':
        return keyValue.onConfirmLeader(state, from, message, world);
      case 'ConfirmLeaderReply':
        return keyValue.onConfirmLeaderReply(state, from, message, world);
      default:
        // Ignores a message that no extension has handled either.
        return undefined;
    }
  },

  /** A timer fired. `applyCommitted` runs next. */
  fire(node, timer) {
    const { stages, rules, state, world } = node;
    if (timer === 'election') stages.election.onElectionTimeout(state, world);
    if (timer === 'heartbeat' && state.role.kind === 'leader') rules.heartbeat(node);
    if (timer === 'confirm') stages.keyValue.onConfirmTimeout(state, world);
  },

  /** A handler has made this node the leader. */
  onElected(node) {
    const { stages, rules, state, world } = node;
    stages.replication.onElected(state, world);
    stages.keyValue.onElected(state, world, proposing(node));
    rules.heartbeat(node);
  },

  /** A handler has ended the leadership of this node. */
  onDeposed({ stages, state, world }) {
    stages.keyValue.onDeposed(state, world);
  },

  /** §5.2: heartbeats prevent elections. They contain the entries that a follower does not have yet. */
  heartbeat({ stages, state, world }) {
    for (const peer of state.peers) stages.replication.sendEntries(state, peer, world);
    world.setTimer('heartbeat', heartbeatInterval);
  },

  /** §5.3: applies each committed entry once, in the order of the log. */
  applyCommitted(node) {
    const { rules, state } = node;
    while (state.lastApplied < state.commitIndex) {
      const entry = state.log[state.lastApplied];
      if (!entry) throw new RangeError(`commitIndex is ${state.commitIndex}, but the log ends at ${state.log.length}`);
      rules.apply(node, entry, state.lastApplied + 1);
    }
  },

  apply({ stages, state, world }, entry, index) {
    state.lastApplied = index;
    stages.keyValue.apply(state, entry, index, world);
  },
};
