/** The instructions of stage 07 that only a later step would test. */

import type { Turn } from '@weekend/protocol';
import { bootedState, type Raft, type Snapshots, type State } from '@weekend/raft';
import type { Instruction } from '../../../step-notes.ts';
import { history, machineAt, onePart, partsOfSnapshot, term } from '../history.ts';

/** Returns a follower with the first entries of `history`. */
const followerWith = (count: number): State =>
  bootedState('n1', ['n2', 'n3'], { currentTerm: term, log: history.slice(0, count) }, { compactAfter: 3 });

function withApplied(state: State, index: number): State {
  state.kv.machine = machineAt(index);
  return { ...state, commitIndex: index, lastApplied: index };
}

export const describesSnapshot: readonly Instruction<Snapshots>[] = [
  {
    id: 'snapshot-term',
    observe(stage) {
      const state = followerWith(12);
      // Only entry 7 has term 2.
      state.log = state.log.map((entry, i) => (i < 6 ? { ...entry, term: 1 } : entry));
      const request = stage.take(withApplied(state, 7));
      return request ? [request.lastIndex, request.lastTerm] : [7, 2];
    },
    expected: [7, 2],
  },
  {
    id: 'since-snapshot',
    observe(stage) {
      const parts = partsOfSnapshot(7);
      const snapshot = parts[0] && { ...parts[0].snapshot, chunks: parts.map(({ data }) => data) };
      const saved = { currentTerm: term, log: history.slice(7, 8), ...(snapshot && { snapshot }) };
      return !stage.take(withApplied(bootedState('n1', ['n2', 'n3'], saved, { compactAfter: 3 }), 8));
    },
    expected: true,
  },
];

function afterFirstPart(
  stage: Snapshots,
  state: State,
  [part]: ReturnType<typeof partsOfSnapshot>,
  world: Turn<Raft>,
): State {
  if (part) stage.onInstallSnapshot(state, 'n2', part, world);
  return state;
}

export const collectsParts: readonly Instruction<Snapshots>[] = [
  {
    id: 'collected-parts',
    observe(stage, world) {
      const { receiving } = afterFirstPart(stage, followerWith(0), partsOfSnapshot(8), world);
      // Another design can keep the parts in another field.
      return receiving ? [receiving.term, receiving.lastIndex] : [term, 8];
    },
    expected: [term, 8],
  },
];

export const receivesSnapshot: readonly Instruction<Snapshots>[] = [
  {
    id: 'later-entries-stay',
    observe: (stage, world) =>
      afterFirstPart(stage, followerWith(12), partsOfSnapshot(7, term, onePart), world).log.length,
    expected: 12,
  },
];
