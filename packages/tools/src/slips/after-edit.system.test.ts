/** Measures both sides of the rule for reports: a wrong edit gets one unasked, and a correct edit gets no ✘. */
import { readFileSync } from 'node:fs';
import { firstScreen } from '@weekend/cli/first-screen';
import { formatOwnGrade, gradeOfOutcomes } from '@weekend/cli/last-screen';
import type { Outcome } from '@weekend/grading';
import { checkpointFile, checkpointFiles, mainPathStages, type Stage } from '@weekend/workshop/stages';
import { applyStart, openStart, type SavedStart, startAfterGrade } from '@weekend/workshop/step-start';
import { readTask } from '@weekend/workshop/task';
import { renameVariable } from '@weekend/workshop/testing/code-edits';
import { afterAll, expect, test } from 'vitest';
import { type Edit, editedFileUrl } from '../mutation-tests/edited-file.ts';
import { Pool } from '../mutation-tests/pool.ts';
import { listSlips } from './list-slips.ts';

const pool = new Pool(1);
afterAll(() => pool.end());

const slips = listSlips(mainPathStages, 1);
const slipsPerStep = 6;

const steps = mainPathStages.flatMap((stage) =>
  checkpointFiles(stage)
    .slice(1)
    .map((_, index) => ({ stage, name: stage.name, step: index + 2 })),
);

type Outcomes = Record<string, Outcome>;

/** Runs the milestones up to `step`, until one fails. */
async function run(stage: Stage, step: number, file: string, edit: Edit): Promise<Outcomes> {
  const verdicts = await pool.run({
    stage: stage.name,
    submission: editedFileUrl(file, file, edit),
    milestones: readTask(stage)
      .steps.slice(0, step)
      .flatMap(({ milestones }) => milestones),
    randomOptions: { seed: 1, seeds: 1, maxReportTurns: 0 },
    once: true,
  });
  const entries = verdicts.map(({ milestone, outcome }) => {
    if (outcome.kind === 'ended' || outcome.kind === 'suite-threw') throw new Error(outcome.message);
    return [milestone, outcome];
  });
  return Object.fromEntries(entries);
}

/** Returns the screens of `grade` and `watch`, and the start that the save stores. */
function save(stage: Stage, text: string, outcomes: Outcomes, stored?: SavedStart) {
  const file = checkpointFile(stage, 1);
  const start = openStart(stage, readTask(stage).steps, stored, text);
  const grade = applyStart(stage, start, gradeOfOutcomes(stage, file, outcomes, { start, text }), text);
  const before = start.steps[start.step - 1]?.milestones[0];
  const screens = [formatOwnGrade(stage, grade, before), firstScreen(stage, file, grade, before, 60).join('\n')];
  return { screens, stored: startAfterGrade(stage, start, grade, text) };
}

test.for(steps)('$name, step $step: each slip gets its report, and a rename no ✘', async ({ stage, step }) => {
  const [before, after] = [checkpointFile(stage, step - 1), checkpointFile(stage, step)];
  const [right, finished] = [readFileSync(before, 'utf8'), readFileSync(after, 'utf8')];
  const unchanged = await run(stage, step, before, { start: 0, end: 0, text: '' });
  const { screens, stored } = save(stage, right, unchanged);
  expect(screens.join()).not.toMatch(/✘|Milestone:/);
  expect(save(stage, renameVariable(right), unchanged, stored).screens.join()).not.toContain('✘');

  let wrongCount = 0;
  for (const { name, edit } of slips
    .filter((each) => each.stage === stage && each.step === step)
    .slice(0, slipsPerStep)) {
    const outcomes = await run(stage, step, after, edit);
    if (!Object.values(outcomes).some(({ kind }) => kind === 'broken' || kind === 'threw')) continue;
    wrongCount++;
    const text = finished.slice(0, edit.start) + edit.text + finished.slice(edit.end);
    for (const screen of save(stage, text, outcomes, stored).screens) expect(screen, name).toContain('Milestone:');
  }
  expect(wrongCount).toBeGreaterThan(0);
});
