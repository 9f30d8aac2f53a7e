/**
 * Notices the nodes that do not reply to a leader. They receive only heartbeats until they reply again. Otherwise, the
 * leader would encode all their missing entries again for every write.
 */
import type { Address, Millis } from '@weekend/protocol';
import type { Extension } from '../rules.ts';
import type { State } from '../state.ts';
import { heartbeatInterval, silenceTimeout } from '../timing.ts';

export const silentPeerRules: Extension = (inner) => ({
  onElected(node) {
    node.state.unanswered = {};
    inner.onElected(node);
  },

  receive(node, from, message) {
    const unanswered = message.kind.endsWith('Reply') ? node.state.unanswered?.[from] : undefined;
    if (unanswered) unanswered.since = null;
    inner.receive(node, from, message);
  },
});

/** Records that the leader sends a message to which `peer` should reply. */
export function expectReply({ unanswered }: State, peer: Address, now: Millis): void {
  if (unanswered) unanswered[peer] = { since: unanswered[peer]?.since ?? now, lastSentAt: now };
}

export const isSilent = ({ unanswered }: State, peer: Address, now: Millis): boolean =>
  now - (unanswered?.[peer]?.since ?? now) >= silenceTimeout;

/** Returns whether `peer` is silent and was sent a heartbeat a moment ago, so that it needs no message now. */
export const needsNoMessage = (state: State, peer: Address, now: Millis): boolean =>
  isSilent(state, peer, now) && now - (state.unanswered?.[peer]?.lastSentAt ?? 0) < heartbeatInterval / 2;
