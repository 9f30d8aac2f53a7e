/** The instructions of stage 04 that only a later step would test. */

import type { AppendEntries, Replication } from '@weekend/raft';
import type { Instruction } from '../../../step-notes.ts';
import { ofKind } from '../../raft/messages.ts';
import { followerWith, leaderWith } from '../../raft/step-states.ts';
import { part } from '../follower-tables.ts';

type Instructions = readonly Instruction<Replication>[];

export const setsIndexes: Instructions = (['nextIndex', 'matchIndex'] as const).map((field) => ({
  id: `first-${field}`,
  observe(stage, world) {
    const state = { ...leaderWith(), commitIndex: 1, lastApplied: 1 };
    stage.onElected(state, world);
    return state.role[field].n3;
  },
  expected: field === 'nextIndex' ? 4 : 0,
}));

const afterFirstEntry: AppendEntries = part([1, 2], { term: 2, prev: 1 });

export const putsEntries: Instructions = [
  {
    id: 'entries-after-previous',
    observe(stage, world) {
      const state = followerWith([1, 1, 1]);
      stage.onAppendEntries(state, 'n2', afterFirstEntry, world);
      return state.log.map(({ term }) => term);
    },
    expected: [1, 2],
  },
];

export const startsAtNextIndex: Instructions = [
  {
    id: 'starts-at-next',
    observe(stage, world) {
      stage.sendEntries(leaderWith(3), 'n2', world);
      return ofKind('AppendEntries', world.sends)[0]?.message.prevLogIndex;
    },
    expected: 2,
  },
  {
    id: 'leader-commit-sent',
    observe(stage, world) {
      stage.sendEntries({ ...leaderWith(4, 3), commitIndex: 2 }, 'n2', world);
      return ofKind('AppendEntries', world.sends)[0]?.message.leaderCommit;
    },
    expected: 2,
  },
];

/** Returns the leader's `matchIndex` and `nextIndex` of n2 after a reply. A `matchIndex` of 0 is a refusal. */
const afterReply =
  (next: number, match: number, matchIndex: number): Instruction<Replication>['observe'] =>
  (stage, world) => {
    const state = leaderWith(next, match);
    const reply = { kind: 'AppendEntriesReply', term: 2, success: matchIndex > 0, matchIndex } as const;
    stage.onAppendEntriesReply(state, 'n2', reply, world);
    return { matchIndex: state.role.matchIndex.n2, nextIndex: state.role.nextIndex.n2 };
  };

export const recordsReplies: Instructions = [
  { id: 'after-success', observe: afterReply(1, 0, 2), expected: { matchIndex: 2, nextIndex: 3 } },
  { id: 'after-late-success', observe: afterReply(4, 3, 1), expected: { matchIndex: 3, nextIndex: 4 } },
  { id: 'after-refusal', observe: afterReply(4, 0, 0), expected: { matchIndex: 0, nextIndex: 3 } },
];
