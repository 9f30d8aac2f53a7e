/**
 * A removed node may start elections until it knows that its removal is committed, but its own vote must not count (dissertation,
 * 4.2.2). Stage 03 always counts it. So the stage receives the votes only after a majority of the voters has granted them.
 * Otherwise, after a change from three voters to one, the two removed nodes could elect a leader and overwrite committed entries.
 */
import { membersAt } from '../membership/members.ts';
import type { Extension } from '../rules.ts';

export const ownVoteRules: Extension = (inner) => ({
  receive(node, from, message) {
    const { state } = node;
    const isVote = message.kind === 'RequestVoteReply' && message.voteGranted && message.term === state.currentTerm;
    if (!isVote || membersAt(state).members.voters.includes(state.me)) return inner.receive(node, from, message);
    if (state.heldVotes?.term !== message.term) state.heldVotes = { term: message.term, from: [] };
    const held = state.heldVotes.from;
    if (state.peers.includes(from) && !held.includes(from)) held.push(from);
    if (held.length > state.peers.length / 2) for (const voter of held) inner.receive(node, voter, message);
  },
});
