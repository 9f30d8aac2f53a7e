/**
 * Checks the instructions of a step that its milestones do not test, because other designs are right too. A broken instruction
 * gives a note, which costs no points. `dependsOnDesign` decides whether it disappears when the stage passes.
 */
import { type Shape, Turn } from '@weekend/protocol';
import type { Raft } from '@weekend/raft';
import { type Check, createCheck } from './check.ts';
import type { MilestoneTest } from './suite.ts';
import { type StepInstruction, stepNotes } from './texts/steps.en.ts';

export interface Instruction<Stage, Of extends Shape = Raft> {
  id: StepInstruction;
  /** Calls a handler, and returns the value that the instruction is about. */
  observe(stage: Stage, world: Turn<Of>): unknown;
  expected: unknown;
}

const note: Check<{ mistakes: typeof stepNotes }> = createCheck(
  { mistakes: stepNotes },
  { 'step-instruction': () => ({ isNote: true }) },
);

/** Gives a note unless `found` is `expected`. Only the first note of a milestone is kept. */
export function checkInstruction(instruction: StepInstruction, found: unknown, expected: unknown): void {
  const json = JSON.stringify(found) ?? 'undefined';
  note(json === JSON.stringify(expected), 'step-instruction', { instruction, found: json.slice(0, 80) });
}

/** Returns a test that also checks these instructions if the milestone passes. */
export const withStepNotes =
  <Stage, Of extends Shape>(
    test: MilestoneTest<Stage>,
    instructions: readonly Instruction<Stage, Of>[],
  ): MilestoneTest<Stage> =>
  async (stage, ...options) => {
    const violation = await test(stage, ...options);
    for (const { id, observe, expected } of violation ? [] : instructions) {
      try {
        checkInstruction(id, observe(stage, new Turn<Of>(0, () => 0)), expected);
      } catch {
        // Another design can need a function that is not written yet, or a field that this state does not have.
      }
    }
    return violation;
  };
