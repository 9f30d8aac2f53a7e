/**
 * Checks the instructions of a step that its milestones do not test, because other designs are right too. A broken instruction
 * gives a note, which costs no points and disappears when the stage passes.
 */
import { Turn } from '@weekend/protocol';
import { bootedState, type Entry, type Raft, type State, type Term } from '@weekend/raft';
import { type Check, createCheck } from '../check.ts';
import type { MilestoneTest } from '../suite.ts';
import { type StepInstruction, stepNotes } from './texts/steps.en.ts';

export interface Instruction<Stage> {
  id: StepInstruction;
  /** Calls a handler, and returns the value that the instruction is about. */
  observe(stage: Stage, world: Turn<Raft>): unknown;
  expected: unknown;
}

const note: Check<{ mistakes: typeof stepNotes }> = createCheck(
  { mistakes: stepNotes },
  { 'step-instruction': () => ({ isNote: true }) },
);

/** Returns a test that also checks these instructions if the milestone passes. Only the first broken one gives a note. */
export const withStepNotes =
  <Stage>(test: MilestoneTest<Stage>, instructions: readonly Instruction<Stage>[]): MilestoneTest<Stage> =>
  async (stage, ...options) => {
    const violation = await test(stage, ...options);
    if (!violation) for (const instruction of instructions) checkInstruction(stage, instruction);
    return violation;
  };

function checkInstruction<Stage>(stage: Stage, { id, observe, expected }: Instruction<Stage>): void {
  let found: string;
  try {
    found = JSON.stringify(observe(stage, new Turn<Raft>(0, () => 0))) ?? 'undefined';
  } catch {
    // Another design can need a function that is not written yet, or a field that this state does not have.
    return;
  }
  note(found === JSON.stringify(expected), 'step-instruction', { instruction: id, found: found.slice(0, 80) });
}

export const entriesOf = (terms: readonly Term[]): Entry[] =>
  terms.map((term) => ({ term, command: { kind: 'no-op' } }));

/** Returns n1 as a follower of term 2 in a cluster of three nodes. */
export const followerWith = (terms: readonly Term[]): State =>
  bootedState('n1', ['n2', 'n3'], { currentTerm: 2, log: entriesOf(terms) });

/** Returns n1 as the leader of term 2, with three entries. `next` and `match` are its indexes of both followers. */
export function leaderWith(next?: number, match = 0): State & { role: { kind: 'leader' } } {
  const perPeer = (index: number): Record<string, number> => (next === undefined ? {} : { n2: index, n3: index });
  const role = { kind: 'leader', nextIndex: perPeer(next ?? 0), matchIndex: perPeer(match) } as const;
  return { ...followerWith([1, 1, 2]), votedFor: 'n1', role };
}
