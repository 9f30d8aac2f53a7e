/** For the rules of stages 03 to 05: a node without the rule, and a run in which it does harm. Most are the puzzles. */
import { withChanges } from '@weekend/protocol';
import { lastIndex } from '@weekend/raft';
import type { Setup } from '../game/game.ts';
import type { HarmKind } from '../game/harm.ts';
import { type Move, parseMoves } from '../game/moves.ts';
import type { RaftStage } from '../game/stages.ts';
import { changing, type RemoveRule } from '../puzzles/missing-rules.ts';
import { setupOf } from '../puzzles/play.ts';
import { type PuzzleId, puzzles } from '../puzzles/puzzles.ts';

export interface StoredRun {
  id: string;
  stage: RaftStage;
  milestones: readonly string[];
  removeRule: RemoveRule;
  setup: Setup;
  moves: readonly Move[];
}

/** The milestones that test the rule of a puzzle again, with more faults. */
const laterMilestones: Partial<Record<PuzzleId, string[]>> = {
  'late-append': ['unordered-messages'],
  'old-leader': ['stale-read-story'],
};

const threeNodes = { size: 3, seed: 1 };

export const storedRuns: readonly StoredRun[] = [
  // The guided example with logs has more moves than its harm needs.
  ...puzzles.flatMap((puzzle) => {
    const { id, stage } = puzzle;
    if (id === 'replaced-entry' || stage === 'membership') return [];
    const { goal: _, ...setup } = setupOf(puzzle);
    const milestones = [puzzle.milestone, ...(laterMilestones[puzzle.id] ?? [])];
    return { ...puzzle, stage, milestones, setup, moves: [...puzzle.start, ...puzzle.solution] };
  }),
  {
    id: 'leader-stays',
    stage: 'election',
    milestones: ['newer-term'],
    removeRule: changing('election', (reference) => ({
      onNewerTerm(state, term, world) {
        const { role } = state;
        reference.onNewerTerm(state, term, world);
        if (role.kind === 'leader') state.role = role;
      },
    })),
    setup: threeNodes,
    moves: parseMoves('t1-c12-t2-c23-c12'),
  },
  {
    id: 'timer-runs-on',
    stage: 'election',
    milestones: ['election-timer', 'elects-and-stays'],
    removeRule: changing('election', (reference) => ({
      onLeaderHeard: (state, leader, term, world) =>
        reference.onLeaderHeard(state, leader, term, withChanges(world, { setTimer: () => {} })),
    })),
    setup: { ...threeNodes, hasNoOp: true, watchesLeader: true },
    moves: parseMoves('calm'),
  },
  {
    id: 'unsaved-entry',
    stage: 'log-replication',
    milestones: ['leader-appends'],
    removeRule: changing('replication', (reference) => ({
      onCommand: (state, command, world) => reference.onCommand(state, command, withChanges(world, { save: () => {} })),
    })),
    setup: threeNodes,
    moves: parseMoves('t1-c12-put1-c12-restart1-t1-c13-put1-c13'),
  },
  {
    id: 'follower-commits-all',
    stage: 'log-replication',
    milestones: ['follower-commits'],
    removeRule: changing('replication', (reference) => ({
      onAppendEntries(state, from, message, world) {
        reference.onAppendEntries(state, from, message, world);
        state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastIndex(state.log)));
      },
    })),
    setup: threeNodes,
    moves: parseMoves('t1-c12-put1-t2-c23-put2-c23-c23-t3-c32-c31'),
  },
  {
    id: 'commits-alone',
    stage: 'log-replication',
    milestones: ['commits-by-majority'],
    removeRule: changing('replication', (reference) => ({
      onCommand(state, command, world) {
        const index = reference.onCommand(state, command, world);
        state.commitIndex = index ?? state.commitIndex;
        return index;
      },
    })),
    setup: threeNodes,
    moves: parseMoves('t1-c12-put1-t2-c23-put2'),
  },
  {
    id: 'ignores-refusals',
    stage: 'log-replication',
    milestones: ['repairs-logs', 'sends-what-is-missing'],
    removeRule: changing('replication', (reference) => ({
      onAppendEntriesReply: (state, from, message, world) =>
        message.success ? reference.onAppendEntriesReply(state, from, message, world) : undefined,
    })),
    setup: threeNodes,
    moves: parseMoves('t1-c12-put1-restart1-t1-c12-calm'),
  },
  {
    id: 'replies-early',
    stage: 'kv-store',
    milestones: ['answered-when-applied', 'leadership-lost'],
    removeRule: changing('keyValue', (reference) => ({
      onRequest(state, from, request, world, propose) {
        reference.onRequest(state, from, request, world, propose);
        const index = state.kv.writes.pop()?.index;
        if (index) world.send(from, { kind: 'Reply', id: request.id, answer: { kind: 'written', done: true, index } });
      },
    })),
    setup: threeNodes,
    moves: parseMoves('t1-c12-put1-t2-c23-put2-c23'),
  },
  {
    id: 'reads-too-early',
    stage: 'kv-store',
    milestones: ['new-leader-reads'],
    removeRule: changing('keyValue', (reference) => ({
      onRequest(state, from, request, world, propose) {
        reference.onRequest(state, from, request, world, propose);
        for (const read of state.kv.reads) read.readIndex = state.commitIndex;
      },
    })),
    setup: threeNodes,
    moves: parseMoves('t1-c12-put1-c12-t2-c23-get2-confirm23'),
  },
];

/** The runs for mistakes whose milestone is about another rule. Without them, the search would show an earlier, smaller harm. */
export const runsOfMistakes: Readonly<Record<string, Pick<StoredRun, 'setup' | 'moves'> & { goal: HarmKind }>> = {
  'acknowledged-but-not-saved': {
    setup: threeNodes,
    moves: parseMoves('t1-c12-put1-c12-restart2-t2-c23-put2-c23-c23'),
    goal: 'lost-write',
  },
};
