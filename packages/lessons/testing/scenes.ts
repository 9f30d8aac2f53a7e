/** Plays the scenes of a stage with the files in `solutions/`. */
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { listFolder } from '@weekend/grading/list-folder';
import { findMutants } from '@weekend/grading/mutants';
import { findStage } from '@weekend/grading/stages';
import { notWritten, stageExportName } from '@weekend/protocol';
import { playScenes } from '../src/scenes/play.ts';
import type { PlayedScene } from '../src/scenes/scene.ts';
import { stageTexts } from '../src/stages/texts.ts';

const urlOf = (part: string, stage: string, path: string): URL =>
  new URL(`../../../${part}/${findStage(stage)?.folder}/${path}`, import.meta.url);

export const importReference = (stage: string): Promise<object> =>
  import(urlOf('solutions', stage, `${stage}.ts`).href);

/** `path` is relative to the stage's folder in `solutions/`. */
export const load = async (stage: string, path: string): Promise<object> =>
  (await import(urlOf('solutions', stage, path).href))[stageExportName(stage)];

export const variantsOf = (stage: string): string[] =>
  listFolder(urlOf('solutions', stage, 'variants')).map((name) => `variants/${name}`);

/** Returns the mutants of the steps that have a scene, except those with an endless loop. */
export function mutantsOf(stage: string): string[] {
  const ids = stepsOf(stage).flatMap(({ milestones }) => milestones);
  return findMutants(fileURLToPath(urlOf('solutions', stage, '')))
    .filter(({ milestone, neverReturns }) => ids.includes(milestone) && !neverReturns)
    .map(({ milestone, name }) => `mutants/${milestone}/${name}.ts`);
}

export async function play(stage: string, handlers: object, passed?: string[]): Promise<PlayedScene[]> {
  const scenes: PlayedScene[] = [];
  for await (const scene of playScenes(stage, handlers, importReference, passed)) scenes.push(scene);
  return scenes;
}

const hasCheckpoint = (stage: string, step: number): boolean =>
  existsSync(urlOf('solutions', stage, `checkpoints/step-${step}.ts`));

export const checkpointsOf = (stage: string): string[] =>
  listFolder(urlOf('solutions', stage, 'checkpoints')).map((name) => `checkpoints/${name}`);

/** Returns the file after a step. Without a checkpoint, it has the reference's functions that the steps so far have named. */
export async function checkpoint(stage: string, step: number): Promise<object> {
  if (hasCheckpoint(stage, step)) return load(stage, `checkpoints/step-${step}.ts`);
  const text = readSteps(stage).slice(0, step).join();
  return referenceWithout(stage, findStage(stage)?.handlers.filter((name) => !text.includes(`\`${name}\``)) ?? []);
}

export const referenceWithout = async (stage: string, unwritten: readonly string[]): Promise<object> => ({
  ...(await load(stage, `${stage}.ts`)),
  ...Object.fromEntries(unwritten.map((name) => [name, () => notWritten(name)])),
});

/** Returns the text of each step, which begins with the ids of its milestones. */
const readSteps = (stage: string): string[] =>
  readFileSync(urlOf('exercises', stage, 'README.md'), 'utf8')
    .split(/^<!-- milestones:/m)
    .slice(1);

/** Returns the steps that have a scene, or need one because they have a checkpoint, each with its first milestone. */
export const stepsOf = (stage: string): { number: number; milestone: string; milestones: string[] }[] =>
  readSteps(stage)
    .map((text) => text.slice(0, text.indexOf('-->')).trim().split(' '))
    .map((milestones, i) => ({ number: i + 1, milestone: milestones[0] ?? '', milestones }))
    .filter(({ number, milestone }) => hasCheckpoint(stage, number) || stageTexts[stage]?.en.scenes[milestone]);
