/**
 * Sends the newer term to an outdated leader if the replication stage does not reply to it. Another stage may let a leader
 * ignore vote requests (dissertation, 4.2.3). Each choice is correct alone, but with both the leader would never step down.
 */
import type { Address } from '@weekend/protocol';
import type { Message } from '../messages.ts';
import type { Extension } from '../rules.ts';
import { StageWorld } from './stage-world.ts';

export const outdatedLeaderRules: Extension = (inner) => ({
  deliver(node, from, message) {
    const term = node.state.currentTerm;
    if (message.kind !== 'AppendEntries' || message.term >= term) return inner.deliver(node, from, message);
    const world = new ObservedWorld(node.state, node.runtime, node.stages);
    inner.deliver({ ...node, world }, from, message);
    if (!world.hasSent) world.send(from, { kind: 'AppendEntriesReply', term, success: false, matchIndex: 0 });
  },
});

class ObservedWorld extends StageWorld {
  hasSent = false;

  override send(to: Address, message: Message): void {
    this.hasSent = true;
    super.send(to, message);
  }
}
