/** Plays the scenes of a stage with the files in `solutions/`. */
import { existsSync, readFileSync } from 'node:fs';
import { listFolder } from '@weekend/grading/list-folder';
import { findStage } from '@weekend/grading/stages';
import { notWritten, stageExportName } from '@weekend/protocol';
import { playScenes } from '../src/scenes/play.ts';
import type { PlayedScene } from '../src/scenes/scene.ts';

const urlOf = (part: string, stage: string, path: string): URL =>
  new URL(`../../../${part}/${findStage(stage)?.folder}/${path}`, import.meta.url);

export const importReference = (stage: string): Promise<object> =>
  import(urlOf('solutions', stage, `${stage}.ts`).href);

/** `path` is relative to the stage's folder in `solutions/`. */
export const load = async (stage: string, path: string): Promise<object> =>
  (await import(urlOf('solutions', stage, path).href))[stageExportName(stage)];

export const variantsOf = (stage: string): string[] =>
  listFolder(urlOf('solutions', stage, 'variants')).map((name) => `variants/${name}`);

/** Returns the mutants of the milestones whose steps have a checkpoint. */
export const mainPathMutantsOf = (stage: string): string[] =>
  stepsOf(stage)
    .flatMap(({ milestones }) => milestones.map((id) => `mutants/${id}`))
    .flatMap((folder) => listFolder(urlOf('solutions', stage, folder)).map((name) => `${folder}/${name}`));

export async function play(stage: string, handlers: object, passed?: string[]): Promise<PlayedScene[]> {
  const scenes: PlayedScene[] = [];
  for await (const scene of playScenes(stage, handlers, importReference, passed)) scenes.push(scene);
  return scenes;
}

/** Returns the file after a step. Step 0 has no function yet. */
export async function checkpoint(stage: string, step: number): Promise<object> {
  if (step > 0) return load(stage, `checkpoints/step-${step}.ts`);
  return Object.fromEntries(findStage(stage)?.handlers.map((name) => [name, () => notWritten(name)]) ?? []);
}

/** Returns the steps that have a checkpoint, each with its first milestone. */
export const stepsOf = (stage: string): { number: number; milestone: string; milestones: string[] }[] =>
  [...readFileSync(urlOf('exercises', stage, 'README.md'), 'utf8').matchAll(/^<!-- milestones: (\S.*) -->/gm)]
    .map(([, ids = ''], i) => ({ number: i + 1, milestone: ids.split(' ')[0] ?? '', milestones: ids.split(' ') }))
    .filter(({ number }) => existsSync(urlOf('solutions', stage, `checkpoints/step-${number}.ts`)));
