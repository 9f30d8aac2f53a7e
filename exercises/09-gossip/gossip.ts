/**
 * 09 · Gossip membership (SWIM: Das, Gupta, Motivala, 2002). Read the task (README.md) first.
 *
 * Each handler changes `state` directly, sends through `world`, and returns nothing, except for
 * `selectUpdates`. Replace each `notWritten(…)` with your code; helper functions of your own are welcome
 * below.
 */
import {
  changeHealthScore,
  type Gossip,
  indirectProbes,
  liveMembers,
  type Membership,
  type MemberUpdate,
  remainingSuspicion,
  retransmitLimit,
  type State,
  statuses,
} from '@weekend/gossip';
import { notWritten, type World } from '@weekend/protocol';

export const gossip: Membership = {
  /** §3.1. `from` probes this member. */
  onPing(state, from, sequence, world) {
    notWritten('onPing – reply with an ack');
  },

  /**
   * §3.1, §4.3. A protocol period begins: suspect the last target if no ack arrived, then ping the next
   * one.
   */
  onProbe(state, world) {
    notWritten('onProbe – suspect the last target if it has not replied, and ping the next member');
  },

  /**
   * §3.1. An ack arrived. It confirms one ping: this member's own probe, or a ping that it sent for
   * another member.
   */
  onAck(state, sequence, world) {
    notWritten('onAck – find the ping that this ack confirms, and the member that waits for it');
  },

  /**
   * §3.1. Half of the period is over. If the ack is still missing, ask up to three other members to ping
   * the target.
   */
  onProbeTimeout(state, world) {
    notWritten('onProbeTimeout – ask other members to ping a target that has not replied');
  },

  /** §3.1. `from` cannot reach `target` and asks this member to try. */
  onIndirectPing(state, from, sequence, target, world) {
    notWritten('onIndirectPing – ping the target for a member that cannot reach it');
  },

  /**
   * §4.2. An update about `update.member` arrived. It can be outdated, and it can be about this member.
   */
  onUpdate(state, update, world) {
    notWritten('onUpdate – decide whether to accept an update, and refute a false suspicion about this member');
  },

  /** §4.2. The suspicion timer of `member` fired. */
  onSuspicionTimeout(state, member, world) {
    notWritten('onSuspicionTimeout – decide whether to declare this member dead');
  },

  /** §4.1. Return the updates for the next message, at most `limit`. */
  selectUpdates(state, to, limit) {
    notWritten('selectUpdates – select the updates for the next message');
  },

  /** An event arrived, perhaps repeatedly. It counts only once. */
  onEvent(state, event) {
    notWritten('onEvent – store an event and send it on, unless this member already has it');
  },

  /** This member leaves. The others must not consider it dead. */
  onLeave(state) {
    notWritten('onLeave – inform the other members that this member leaves');
  },
};
