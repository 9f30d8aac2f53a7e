/** Does what one stage may leave out but another stage needs, so that all correct files work together. */
import type { Address } from '@weekend/protocol';
import { lastTerm } from '../log.ts';
import type { Message } from '../messages.ts';
import { type Extension, proposing } from '../rules.ts';
import { StageWorld } from './stage-world.ts';

export const stageGapRules: Extension = (inner) => ({
  /** Stage 05 need not append an entry after an election. Without one, stage 08 could not change an idle cluster. */
  onElected(node) {
    inner.onElected(node);
    if (node.stages.membership && lastTerm(node.state.log) < node.state.currentTerm) proposing(node)({ kind: 'no-op' });
  },

  /** Stage 04 need not reply to an outdated leader. But a leader that ignores vote requests needs this reply. */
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
