/** Creates the states with which the step notes of stages 03 to 05 call a handler. */
import { bootedState, type Entry, type State, type Term } from '@weekend/raft';

const entriesOf = (terms: readonly Term[]): Entry[] => terms.map((term) => ({ term, command: { kind: 'no-op' } }));

/** Returns n1 as a follower of term 2 in a cluster of three nodes. */
export const followerWith = (terms: readonly Term[]): State =>
  bootedState('n1', ['n2', 'n3'], { currentTerm: 2, log: entriesOf(terms) });

/** Returns n1 as the leader of term 2, with three entries. `next` and `match` are its indexes of both followers. */
export function leaderWith(next?: number, match = 0): State & { role: { kind: 'leader' } } {
  const perPeer = (index: number): Record<string, number> => (next === undefined ? {} : { n2: index, n3: index });
  const role = { kind: 'leader', nextIndex: perPeer(next ?? 0), matchIndex: perPeer(match) } as const;
  return { ...followerWith([1, 1, 2]), votedFor: 'n1', role };
}
