/** Tests that the solution passes each milestone, and that each mutant fails in the milestone of its folder. */
import { pathToFileURL } from 'node:url';
import { defaultRandomOptions, runMilestone } from '@weekend/grading/milestones';
import { findMutants } from '@weekend/grading/mutants';
import { loadSuite } from '@weekend/grading/suites';
import { expect, test } from 'vitest';
import { ownRaft } from './own-raft.ts';

const { milestones } = await loadSuite('own-raft');

test.for(milestones)('the solution passes $id', async (milestone) => {
  expect(await runMilestone(milestone, { ...ownRaft }, defaultRandomOptions)).toEqual({ kind: 'passed' });
});

test.for(findMutants(import.meta.dirname))('$name fails in $milestone', async (mutant) => {
  const milestone = milestones.find(({ id }) => id === mutant.milestone);
  if (!milestone) throw new Error(`Move ${mutant.file} into a folder with the name of a milestone.`);
  const module = await import(pathToFileURL(mutant.file).href);
  expect(await runMilestone(milestone, module.ownRaft, defaultRandomOptions)).toMatchObject({ kind: 'broken' });
});
