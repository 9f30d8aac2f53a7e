/**
 * The `World` in which a leader that is not a voter handles an AppendEntriesReply. Stage 04 may broadcast each new commit index.
 * If `limitCommitIndex` undoes the commit, each reply to that broadcast would cause the same commit and another broadcast.
 */
import type { Address } from '@weekend/protocol';
import { lastIndex } from '../log.ts';
import type { Message } from '../messages.ts';
import type { Node } from '../rules.ts';
import { matchIndexOf } from '../runtime/message-size.ts';
import { StageWorld } from '../runtime/stage-world.ts';
import { safeCommitIndex } from './change-members.ts';
import { membersAt } from './members.ts';

/** Returns the node with this `World`, if it needs it for this message. */
export function limitBroadcasts(node: Node, from: Address, { kind }: Message): Node {
  const isNeeded = kind === 'AppendEntriesReply' && !membersAt(node.state).members.voters.includes(node.state.me);
  return isNeeded ? { ...node, world: new RemovedLeaderWorld(node, from) } : node;
}

class RemovedLeaderWorld extends StageWorld {
  readonly #node: Node;
  /** The follower that has replied, until the stage has sent it entries. */
  #waiting: Address | undefined;

  constructor(node: Node, follower: Address) {
    super(node.state, node.runtime, node.stages);
    this.#node = node;
    this.#waiting = follower;
  }

  /** After a commit that will be undone, passes on only one AppendEntries: the next entries for the follower that has replied. */
  override send(to: Address, message: Message): void {
    const { stages, state, committedBefore: before } = this.#node;
    const isUndone = state.commitIndex > before && safeCommitIndex(stages, state, before) === before;
    if (message.kind === 'AppendEntries' && isUndone) {
      const hasNewEntries = message.entries.length > 0 && matchIndexOf(state, to) < lastIndex(state.log);
      if (to !== this.#waiting || !hasNewEntries) return;
      this.#waiting = undefined;
    }
    super.send(to, message);
  }
}
