/** Tests that the start screen leads from the first weekend through each ending to Vault. */

import { stripVTControlCharacters } from 'node:util';
import { mainPathMilestones } from '@weekend/workshop/main-path';
import { mainPathStages, type Stage, storyStages } from '@weekend/workshop/stages';
import { findNextStep } from '@weekend/workshop/student/next-step';
import { createTestWorkspace } from '@weekend/workshop/testing/test-workspace';
import { readStageStatuses, type StageStatus } from '@weekend/workshop/workspace/stage-progress';
import { expect, test } from 'vitest';
import { offerLines } from './offer-lines.ts';
import { formatStatus } from './screen.ts';

/** Returns the screen of a student who has passed the main path of these stages, in this order. */
function screenAfter(done: readonly Stage[], finished: readonly string[] = []): string {
  const all = readStageStatuses(createTestWorkspace()).map((status): StageStatus => {
    const passed = done.includes(status.stage) ? mainPathMilestones(status.stage) : [];
    const milestones = status.milestones.map((each) =>
      passed.includes(each.id) ? { ...each, state: 'passed' as const } : each,
    );
    return {
      ...status,
      milestones,
      graded: passed.length > 0,
      editedAt: done.indexOf(status.stage) + 1,
      closedEndings: finished,
    };
  });
  return formatStatus(all, findNextStep(all), undefined, {
    hasRunVault: finished.includes('vault'),
  });
}

test.for([
  [2, /^Raft Weekend\n.*✔ 02 · .*\n\n03 · [^\n]*\n\n.*Step 1: /s],
  [5, /^Raft Weekend\n.*✔ 05 · .*\n\n05 · [^\n]*\n\nStep \d+: /s],
] as const)('after %i stages, the progress comes before the task, which has its stage’s name', ([count, expected]) => {
  expect(stripVTControlCharacters(screenAfter(mainPathStages.slice(0, count)))).toMatch(expected);
});

test('the first weekend ends with the task that begins the story', () => {
  expect(screenAfter(mainPathStages)).toContain('Start with exercises/09-gossip/README.md');
});

test.for([
  [1, /Step 8: Join real Serf agents.*gossip scenario pause.*watch secret-sharing\n\nTo skip/s],
  [2, /Step 6: Unseal your cluster.*try secret-sharing.*watch snapshots\n\nTo skip/s],
  [3, /Step 7: Catch up.*try snapshots.*scenario snapshot-transfer.*watch membership\n\nTo skip/s],
  [4, /Step 8: Replace every node.*rolling-replacement.*13-real-programs\.md.*scenario vault --nodes 3\n\nTo skip/s],
] as const)('stage %i of the story shows its ending and what follows', ([count, expected]) => {
  const screen = screenAfter([...mainPathStages, ...storyStages.slice(0, count)]);
  expect(screen).toMatch(expected);
});

test('the first screen names the task with which the story begins', () => {
  expect(screenAfter([])).toContain('exercises/09-gossip/README.md');
});

test('after the last ending, only Vault is left', () => {
  const screen = screenAfter(storyStages, ['07', '08', '09', '11']);
  expect(screen).toMatch(/The last step is optional.*13-real-programs\.md.*scenario vault --nodes 3\n\nTo skip/s);
  expect(screen).not.toContain('Step 8');
});

test('before Vault, the screen leads to the steps of stage 05 that Vault needs, and offers to skip them', () => {
  expect(screenAfter([...mainPathStages, ...storyStages], ['07', '08', '09', '11'])).toMatch(
    /Vault needs flags and lists.*05-kv-store.README\.md.*watch kv-store\nOr skip.*scenario vault --nodes 3/s,
  );
});

test('after Vault, the screen marks it and offers a side trip', () => {
  const screen = screenAfter(storyStages, ['07', '08', '09', '11', 'vault']);
  expect(screen).toMatch(/✔ Vault has run on your code.*Next: 06 · Log store/s);
});

test('the screen counts the steps that a grade counts', () => {
  expect(screenAfter(storyStages)).toMatch(/11 · Secret sharing .* main path 5\/5/);
});

test('a grade that other grades follow offers its own ending, but no other stage', () => {
  const [gossip, secretSharing] = storyStages as [Stage, Stage];
  const further = { stage: secretSharing, milestone: secretSharing.milestones[0]?.id ?? '' };
  const ending = offerLines(gossip, { kind: 'ending', stage: gossip, leadsToVault: false, further }, true).join('\n');
  expect(ending).toContain('gossip scenario pause');
  expect(ending).not.toContain('secret-sharing');
  expect(offerLines(gossip, { kind: 'milestone', ...further }, true)).toEqual(['The main path of this stage is done.']);
});

test('only the stages 03 to 05 offer the quiz when they are done', () => {
  const [stage] = storyStages as [Stage];
  const next = { kind: 'milestone', stage, milestone: stage.milestones[0]?.id ?? '' } as const;
  const offered = mainPathStages.flatMap(
    (each) =>
      offerLines(each, next)
        .join()
        .match(/quiz [\w-]+/) ?? [],
  );
  expect(offered).toEqual(['quiz election', 'quiz log-replication', 'quiz kv-store']);
});
