import { findStage } from '@weekend/grading/stages';
import { describe, expect, test } from 'vitest';
import { checkpoint, load, play, stepsOf, variantsOf } from '../../testing/scenes.ts';
import { stageTexts } from '../stages/texts.ts';
import { sceneOfStep } from './describe.ts';
import { loaders } from './play.ts';

describe.each(Object.keys(loaders))('%s', (stage) => {
  const steps = stepsOf(stage);

  test('the texts begin with the first scene', async () => {
    const { scenes = {} } = (await loaders[stage]?.()) ?? {};
    expect(Object.keys(stageTexts[stage]?.en.scenes ?? {})[0]).toBe(Object.keys(scenes)[0]);
  });

  test.each(steps)('the scene of step $number fails before the step, and works after it', async (step) => {
    const playAfter = async (number: number) =>
      (await play(stage, await checkpoint(stage, number))).find(({ milestone }) => milestone === step.milestone);
    expect(await playAfter(step.number - 1)).toMatchObject({ outcome: 'before' });
    expect(await playAfter(step.number)).toMatchObject({ outcome: 'after' });
  });

  test('all scenes work with the reference, which needs no stand-in', async () => {
    const played = await play(stage, await load(stage, `${stage}.ts`));
    const milestones = Object.keys(stageTexts[stage]?.en.scenes ?? {});
    expect(steps.map(({ milestone }) => milestone)).toEqual(milestones);
    expect(played).toMatchObject(milestones.map((milestone) => ({ milestone, outcome: 'after', standIns: [] })));
  });

  test('correct variants see nearly all scenes work, and no scene fail', async () => {
    const milestones = findStage(stage)?.milestones.map(({ id }) => ({ id, passed: true })) ?? [];
    const shown: (boolean | undefined)[] = [];
    for (const path of variantsOf(stage)) {
      const grade = { stage, milestones, scenes: await play(stage, await load(stage, path)) };
      // A scene without a sentence of its own does not count.
      grade.scenes = grade.scenes.filter(({ outcome }) => outcome !== 'other');
      shown.push(...steps.map(({ milestone }) => sceneOfStep(grade, [milestone], 'en')?.works));
    }
    expect(shown).not.toContain(false);
    expect(shown.filter(Boolean).length / shown.length).toBeGreaterThan(0.9);
  });

  test('each scene of a checkpoint has a whole text in both languages', async () => {
    for (const number of [0, ...steps.map((step) => step.number)]) {
      const scenes = await play(stage, await checkpoint(stage, number));
      for (const { milestone, outcome } of scenes) {
        const milestones = [{ id: milestone, passed: outcome === 'after' }];
        for (const language of ['en', 'ja'] as const)
          expect(sceneOfStep({ stage, milestones, scenes }, [milestone], language)?.text).toMatch(/^(?!.*undefined)./);
      }
    }
  });
});

test('only the first scene of a stage says that the reference stands in', async () => {
  const scenes = await play('election', await checkpoint('election', 2));
  const milestones = ['newer-term', 'stand-for-election'].map((id) => ({ id, passed: true }));
  const notes = milestones.map(({ id }) => sceneOfStep({ stage: 'election', milestones, scenes }, [id], 'en')?.note);
  expect(notes).toEqual([expect.stringContaining('use the reference solution'), undefined]);
  const laterGrade = { stage: 'election', milestones, scenes: scenes.slice(1) };
  expect(sceneOfStep(laterGrade, ['stand-for-election'], 'en')).not.toHaveProperty('note');
});

test('a scene that works is not shown for a step that fails', async () => {
  const scenes = await play('election', await checkpoint('election', 5));
  const milestones = [{ id: 'majority', passed: false }];
  expect(sceneOfStep({ stage: 'election', milestones, scenes }, ['majority'], 'en')).toBeUndefined();
});

test.each([
  [[], ['newer-term']],
  [
    ['newer-term', 'stand-for-election'],
    ['stand-for-election', 'one-vote-a-term'],
  ],
])('if %j have passed, a terminal gets only the scenes %j', async (passed, current) => {
  const scenes = await play('election', await checkpoint('election', passed.length), passed);
  expect(scenes.map(({ milestone }) => milestone)).toEqual(current);
});
