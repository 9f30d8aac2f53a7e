/**
 * Sends the log to a node that is not a voter, such as a learner. Stage 04 cannot do this: it would count the node for a majority, and
 * its own fields describe only the voters. Both functions work on the copy of the state that `asOnlyPeer` creates.
 */
import type { Address, World } from '@weekend/protocol';
import { entriesAfter, lastIndex } from '../log.ts';
import type { AppendEntriesReply } from '../messages.ts';
import { matchIndexOf, startingAt } from '../runtime/message-size.ts';
import type { Leader, Raft, State } from '../state.ts';
import type { Index } from '../term-and-index.ts';

/** How many entries `sendCatchUp` takes from the log. `StageWorld` sends parts if they are large, and a snapshot if they are compacted. */
const maxEntries = 1_000;

/** Sends the next entries. Once a matching entry is known, the following message continues after them, without waiting for a reply. */
export function sendCatchUp(copy: State, to: Address, world: World<Raft>): void {
  const { nextIndex } = copy.role as Leader;
  const next = nextIndex[to] as Index;
  const entries = entriesAfter(copy.log, next - 1, maxEntries);
  const { currentTerm: term, me: leaderId, commitIndex: leaderCommit } = copy;
  world.send(to, startingAt(copy, { kind: 'AppendEntries', term, leaderId, leaderCommit }, next - 1, entries));
  if (matchIndexOf(copy, to) > 0) nextIndex[to] = next + entries.length;
}

/** Records the node's progress, and commits nothing. Sends again at once during the search for a matching entry, and if new progress leaves entries to send. */
export function onCatchUpReply(copy: State, from: Address, reply: AppendEntriesReply, world: World<Raft>): undefined {
  if (reply.term !== copy.currentTerm) return;
  const { nextIndex, matchIndex } = copy.role as Leader;
  const [next, stored, end] = [nextIndex[from] as Index, matchIndexOf(copy, from), lastIndex(copy.log)];
  if (!reply.success) {
    nextIndex[from] = stored > 0 ? stored + 1 : searchBack(next, end, reply);
    // A node that has lost confirmed entries refuses each message. A retry at once would then be an endless loop.
    if (stored === 0 && nextIndex[from] < next) world.setTimer('heartbeat', 0);
  } else if (reply.matchIndex > stored) {
    matchIndex[from] = reply.matchIndex;
    nextIndex[from] = Math.max(next, reply.matchIndex + 1);
    if (nextIndex[from] <= end) world.setTimer('heartbeat', 0);
  }
}

/** Returns the next index to try. At least doubles the distance from the `end` of the log, because a refusal need not contain a hint. */
const searchBack = (next: Index, end: Index, { conflict }: AppendEntriesReply): Index =>
  Math.max(1, Math.min(next - Math.max(1, end + 1 - next), conflict?.index ?? next));
