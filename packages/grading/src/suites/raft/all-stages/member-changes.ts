/** Records the changes of the members during a run. A report shows only the last events, and a change can cause a failure much later. */
import type { Address } from '@weekend/protocol';
import { type Members, membersAt, type State } from '@weekend/raft';
import { commonEvent } from '../../../texts/events.ts';

export class MemberChanges {
  readonly #membersOf = new Map<Address, Members>();
  readonly #changes: string[] = [];

  /** Records what a leader has changed since the last call with its state. */
  observe(state: State): void {
    const [before, after] = [this.#membersOf.get(state.me), membersAt(state).members];
    this.#membersOf.set(state.me, after);
    if (!before || before.version === after.version || state.role.kind !== 'leader') return;
    for (const node of new Set([before, after].flatMap(({ voters, learners }) => [...voters, ...learners]))) {
      const status = statusOf(node, after);
      if (status === statusOf(node, before)) continue;
      // A node that joins and is promoted at once needs only one phrase.
      if (status === 'voter' && this.#changes.at(-1) === commonEvent('now-learner', { node })) this.#changes.pop();
      this.#changes.push(commonEvent(`now-${status}`, { node }));
    }
  }

  /** Returns the encoded sentence for the report. */
  describe(): string {
    if (this.#changes.length === 0) return commonEvent('with-all-stages');
    return commonEvent('with-member-changes', { changes: this.#changes.join(commonEvent('next-change')) });
  }
}

function statusOf(node: Address, { voters, learners }: Members): 'voter' | 'learner' | 'removed' {
  if (voters.includes(node)) return 'voter';
  return learners.includes(node) ? 'learner' : 'removed';
}
